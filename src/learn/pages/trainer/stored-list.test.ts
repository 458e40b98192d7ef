import { IDBDatabase, IDBObjectStore } from 'fake-indexeddb';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { stubDatabases } from '../../../simulation/replay/files/testing/databases.ts';
import { createStoredList } from './stored-list.ts';

beforeEach(() => {
  stubDatabases();
  vi.stubGlobal('document', { baseURI: 'http://127.0.0.1/' });
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** Each list stands for a window. */
const openList = () => createStoredList<{ score: number }>('results');
const scoresIn = async (list = openList()) => (await list.list()).map(({ score }) => score);

const withEntry = async () => {
  const list = openList();
  await list.add('Ada', { score: 1 });
  return { list, entry: (await list.list())[0] };
};

const fillDisk = () =>
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('The disk is full.', 'QuotaExceededError');
  });

it('given an entry, when two windows replace it, then each uses one transaction, and one entry remains', async () => {
  const { list, entry } = await withEntry();
  const transaction = vi.spyOn(IDBDatabase.prototype, 'transaction');
  await list.replace(entry, 'Ada', { score: 2 });
  await openList().replace(entry, 'Ada', { score: 3 });
  expect(transaction).toHaveBeenCalledTimes(2);
  expect(await scoresIn()).toEqual([2]);
});

it('given a full disk, when an entry is replaced twice, then the old one stays stored until the last one can be', async () => {
  const { list, entry } = await withEntry();
  const disk = fillDisk();
  await list.replace(entry, 'Ada', { score: 2 });
  await list.replace((await list.list())[0], 'Ada', { score: 3 });
  expect([await scoresIn(list), await scoresIn()]).toEqual([[3], [1]]);
  disk.mockRestore();
  expect([await scoresIn(list), await scoresIn()]).toEqual([[3], [3]]);
});

it('given a replacement that is not stored yet, when it is removed, then the old entry does not return', async () => {
  const { list, entry } = await withEntry();
  fillDisk();
  await list.replace(entry, 'Ada', { score: 2 });
  await list.remove((await list.list())[0].id);
  expect(await scoresIn(list)).toEqual([]);
});
