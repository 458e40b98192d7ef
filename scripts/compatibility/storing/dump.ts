/** Copies what a page has stored, and what it shows. */
import type { Page } from '@playwright/test';
import { isDeepStrictEqual } from 'node:util';
import { COLLECTIONS } from '../../../src/api/contract/collections.ts';
import {
  fromJson,
  toJson,
  type Shown,
  type StoredDatabase,
} from '../../../src/worker/testing/stored-database.ts';

/** Reads all object stores, whatever they are: later versions have others. Runs in the page, so it uses no import. */
const readDatabase = async (): Promise<StoredDatabase> => {
  const settled = <T>(request: IDBRequest<T>) =>
    new Promise<T>((resolve, reject) => {
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error ?? new Error('the request failed'));
    });
  // Kept datacenters are files, as Save writes them.
  const all = (await indexedDB.databases()).filter(({ name }) => !name?.includes(' kept '));
  const [{ name = '' }, ...others] = all;
  if (others.length > 0) throw new Error(`Only one database is copied, and there are ${others.length + 1}.`);
  const db = await settled(indexedDB.open(name));
  const { version, objectStoreNames } = db;
  // One transaction: the worker may write meanwhile.
  const transaction = db.transaction([...objectStoreNames], 'readonly');
  const stores = await Promise.all(
    [...objectStoreNames].map(async (of) => {
      const store = transaction.objectStore(of);
      if (store.indexNames.length > 0) throw new Error(`Indexes are not copied, and ${of} has some.`);
      const [keys, values] = await Promise.all([settled(store.getAllKeys()), settled(store.getAll())]);
      return { name: of, keyPath: store.keyPath, autoIncrement: store.autoIncrement, keys, values };
    }),
  );
  db.close();
  return { name, version, stores };
};

/** Copies the database of the page. Throws when a JSON file would lose a part of it, such as a date or NaN. */
export const dumpDatabase = async (page: Page): Promise<StoredDatabase> => {
  const database = await page.evaluate(readDatabase);
  for (const store of database.stores)
    if (!isDeepStrictEqual(fromJson(toJson(store)), store))
      throw new Error(`What the browser stores in ${store.name} can't be written as JSON.`);
  return database;
};

/** Asks the management API for every list that it has; the clock must be paused, so that they are of one instant. */
export const readShown = async (read: <T>(path: string) => Promise<T>): Promise<Shown> => {
  const { at, hash } = await read<Shown>('/datacenter/reproduction');
  const lists: Shown['lists'] = {};
  for (const { path } of Object.values(COLLECTIONS))
    lists[path] = (await read<{ items: unknown[] }>(`${path}?limit=1000`)).items;
  return { at, hash, lists };
};
