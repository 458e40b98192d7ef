import { IDBObjectStore } from 'fake-indexeddb';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createFileStore } from './file-store.ts';
import { stubDatabases } from './testing/databases.ts';

const about = (name: string, keptAt: string) => ({ name, keptAt, state: '16 of 16 available' });
const file = (text: string) => new Blob([text]);

const shelf = () => {
  stubDatabases();
  return createFileStore('kept');
};

describe('kept datacenters', () => {
  it('given several, when they are listed, then the last one stands first, and each has its own file', async () => {
    const { add, list, fileOf } = shelf();
    const first = await add(about('One', '2026-01-01'), file('one'));
    await add(about('Two', '2026-01-02'), file('two'));
    expect((await list()).map(({ name }) => name)).toEqual(['Two', 'One']);
    expect(await (await fileOf(first))?.text()).toBe('one');
  });

  it('given two windows that listed an entry, when both replace it, then the second is refused', async () => {
    const { add, replace, list, fileOf } = shelf();
    const id = await add(about('One', '2026-01-01'), file('before'));
    const [listed] = await list();
    expect(await replace(listed, about('One', '2026-01-03'), file('after'))).toBe(true);
    expect(await replace(listed, about('One', '2026-01-04'), file('stale'))).toBe(false);
    expect(await list()).toEqual([{ id, ...about('One', '2026-01-03') }]);
    expect(await (await fileOf(id))?.text()).toBe('after');
  });

  it('given a browser that stores no Blob, when one is kept, then it can be read again', async () => {
    // oxlint-disable-next-line typescript/unbound-method -- it is called with its store below
    const { put } = IDBObjectStore.prototype;
    const spy = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (
      this: IDBObjectStore,
      value,
      key,
    ) {
      if (value instanceof Blob) throw new DOMException('Blobs cannot be stored.', 'UnknownError');
      return put.call(this, value, key);
    });
    onTestFinished(() => spy.mockRestore());
    const { add, fileOf } = shelf();
    expect(await (await fileOf(await add(about('One', '2026-01-01'), file('one'))))?.text()).toBe('one');
  });

  it('given one, when it is renamed or deleted, then only the list changes, or nothing is left', async () => {
    const { add, list, fileOf, rename, remove } = shelf();
    const id = await add(about('One', '2026-01-01'), file('one'));
    await rename(id, 'Rehearsal');
    expect(await list()).toMatchObject([{ id, name: 'Rehearsal' }]);
    await remove(id);
    expect([await list(), await fileOf(id)]).toEqual([[], null]);
  });
});
