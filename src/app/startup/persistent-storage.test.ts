import { describe, expect, it, vi } from 'vitest';
import { persistAfterFirstAction } from './persistent-storage.ts';

const SAVE = '/virtual-machines/vm:1/save';
const accepted = async () => new Response(null, { status: 202 });

/** A browser's storage that notes what it is asked. */
const createStorage = ({ persisted = false, fails = false } = {}) => ({
  persisted: vi.fn<() => Promise<boolean>>(async () => persisted),
  persist: vi.fn<() => Promise<boolean>>(async () => {
    if (fails) throw new Error('denied');
    return true;
  }),
});

describe('persistent storage', () => {
  it('given a first visit, when data is read and time is paused, then the browser is not asked', async () => {
    const storage = createStorage();
    const fetch = persistAfterFirstAction(accepted, storage);
    await fetch('/datacenter');
    await fetch('/transport', { method: 'PUT' });
    expect(storage.persisted).not.toHaveBeenCalled();
  });

  it('given several accepted actions, when the first one is answered, then the browser is asked, and never again', async () => {
    const storage = createStorage();
    const fetch = persistAfterFirstAction(accepted, storage);
    await fetch(SAVE, { method: 'POST' });
    await expect.poll(() => storage.persist).toHaveBeenCalledOnce();
    await fetch(SAVE, { method: 'POST' });
    expect(storage.persisted).toHaveBeenCalledOnce();
  });

  it('given a refused action, when the next one is accepted, then the browser is asked only then', async () => {
    const storage = createStorage();
    const answers = [409, 202].map((status) => new Response(null, { status }));
    const fetch = persistAfterFirstAction(async () => answers.shift()!, storage);
    await fetch(SAVE, { method: 'POST' });
    expect(storage.persisted).not.toHaveBeenCalled();
    await fetch(SAVE, { method: 'POST' });
    expect(storage.persisted).toHaveBeenCalledOnce();
  });

  it('given storage that is persistent already, when an action is accepted, then persistence is not requested', async () => {
    const storage = createStorage({ persisted: true });
    await persistAfterFirstAction(accepted, storage)(SAVE, { method: 'POST' });
    await storage.persisted.mock.results[0]!.value;
    expect(storage.persist).not.toHaveBeenCalled();
  });

  it.each([
    ['that fails', createStorage({ fails: true })],
    ['that does not exist', undefined],
  ])(
    'given storage %s, when an action is accepted, then its answer arrives all the same',
    async (_, storage) => {
      const response = await persistAfterFirstAction(accepted, storage)(SAVE, { method: 'POST' });
      expect(response.status).toBe(202);
    },
  );
});
