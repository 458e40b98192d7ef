import { IDBFactory } from 'fake-indexeddb';
import { describe, expect, it } from 'vitest';
import { createShelf } from './shelf.ts';

const about = (name: string, keptAt: string) => ({ name, keptAt, state: '16 of 16 available' });
const file = (text: string) => new Blob([text]);

const shelf = () => {
  const factory = new IDBFactory();
  return createShelf(() => factory, 'kept');
};

describe('kept datacenters', () => {
  it('given several, when they are listed, then the last one stands first, and each has its own file', async () => {
    const { keep, list, fileOf } = shelf();
    const first = await keep(about('One', '2026-01-01'), file('one'));
    await keep(about('Two', '2026-01-02'), file('two'));
    expect((await list()).map(({ name }) => name)).toEqual(['Two', 'One']);
    expect(await (await fileOf(first))?.text()).toBe('one');
  });

  it('given one that goes on, when it is kept again, then it takes its own place', async () => {
    const { keep, list, fileOf } = shelf();
    const id = await keep(about('One', '2026-01-01'), file('before'));
    await keep(about('One', '2026-01-03'), file('after'), id);
    expect(await list()).toEqual([{ id, ...about('One', '2026-01-03') }]);
    expect(await (await fileOf(id))?.text()).toBe('after');
  });

  it('given one, when it is renamed or deleted, then only the list changes, or nothing is left', async () => {
    const { keep, list, fileOf, rename, remove } = shelf();
    const id = await keep(about('One', '2026-01-01'), file('one'));
    await rename(id, 'Rehearsal');
    expect(await list()).toMatchObject([{ id, name: 'Rehearsal' }]);
    await remove(id);
    expect([await list(), await fileOf(id)]).toEqual([[], null]);
  });
});
