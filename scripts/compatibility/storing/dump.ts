/** Copies what a page has stored, and what it shows. */
import type { Page } from '@playwright/test';
import { isDeepStrictEqual } from 'node:util';
import { COLLECTIONS } from '../../../src/api/contract/collections.ts';
import {
  fromJson,
  restored,
  toJson,
  type Shown,
  type StoredDatabase,
} from '../../../src/simulation/worker/testing/stored-database.ts';

/** Reads all object stores, whatever they are: later versions have others. Runs in the page, so it uses no import. */
const readDatabase = async (name: string): Promise<StoredDatabase> => {
  const settled = <T>(request: IDBRequest<T>) =>
    new Promise<T>((resolve, reject) => {
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error ?? new Error('the request failed'));
    });
  // Playwright would hand over an ArrayBuffer as an empty object.
  const spelled = (value: unknown): unknown => {
    if (value instanceof ArrayBuffer) return `(bytes)${btoa(String.fromCodePoint(...new Uint8Array(value)))}`;
    const hasBytes = typeof value === 'object' && value !== null && 'bytes' in value;
    return hasBytes ? { ...value, bytes: spelled(value.bytes) } : value;
  };
  const db = await settled(indexedDB.open(name));
  const { version, objectStoreNames } = db;
  // One transaction: the worker may write meanwhile.
  const transaction = db.transaction([...objectStoreNames], 'readonly');
  const stores = await Promise.all(
    [...objectStoreNames].map(async (of) => {
      const store = transaction.objectStore(of);
      if (store.indexNames.length > 0) throw new Error(`Indexes are not copied, and ${of} has some.`);
      const [keys, values] = await Promise.all([settled(store.getAllKeys()), settled(store.getAll())]);
      const { keyPath, autoIncrement } = store;
      return { name: of, keyPath, autoIncrement, keys, values: values.map(spelled) };
    }),
  );
  db.close();
  return { name, version, stores };
};

/** Throws when a JSON file would lose a part of the database, such as a date or NaN. */
const dump = async (page: Page, name: string): Promise<StoredDatabase> => {
  const database = restored(await page.evaluate(readDatabase, name)) as StoredDatabase;
  for (const store of database.stores)
    if (!isDeepStrictEqual(fromJson(toJson(store)), store))
      throw new Error(`What the browser stores in ${store.name} can't be written as JSON.`);
  return database;
};

const JOURNAL = 'failover-lab /';

/** Copies the database of the open datacenter. */
export const dumpDatabase = (page: Page): Promise<StoredDatabase> => dump(page, JOURNAL);

/** Copies all other databases: kept datacenters, drills, results and the assessment. */
export const dumpLists = async (page: Page): Promise<StoredDatabase[]> => {
  const all = await page.evaluate(() => indexedDB.databases());
  return Promise.all(all.flatMap(({ name = JOURNAL }) => (name === JOURNAL ? [] : dump(page, name))));
};

/** Asks the management API for every list that it has; the clock must be paused, so that they are of one instant. */
export const readShown = async (read: <T>(path: string) => Promise<T>): Promise<Shown> => {
  const { at, hash } = await read<Shown>('/datacenter/reproduction');
  const lists: Shown['lists'] = {};
  for (const { path } of Object.values(COLLECTIONS))
    lists[path] = (await read<{ items: unknown[] }>(`${path}?limit=1000`)).items;
  return { at, hash, lists };
};
