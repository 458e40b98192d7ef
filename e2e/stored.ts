/** What the browser has stored of the console, read and changed behind its back. */
import type { Page } from '@playwright/test';
import { restoreDatabase, type StoredDatabase } from '../src/simulation/worker/testing/stored-database.ts';

type Key = string | number;
/** Without `shelf`, the store is one of the open datacenter. */
type Overwriting = { shelf?: string; store: string; keys: Key[]; value?: unknown };

/** Goes to a page of the same address that starts no console, and waits until the last worker has ended. */
export const leaveConsole = async (page: Page): Promise<void> => {
  await page.goto('./openapi.json');
  await page.evaluate(async () => {
    // A worker holds a lock for as long as it lives.
    while ((await navigator.locks.query()).held?.length) await new Promise(requestAnimationFrame);
  });
};

/** Runs in the page, so it uses no import. Puts the value in place of some records, and returns all keys in order. */
const overwrite = async ({ shelf, store, keys, value }: Overwriting) => {
  const settled = <T>(request: IDBRequest<T>) =>
    new Promise<T>((resolve, reject) => {
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error ?? new Error('The request failed.'));
    });
  const name = ['failover-lab', shelf, new URL('.', location.href).pathname].filter(Boolean).join(' ');
  const db = await settled(indexedDB.open(name));
  const records = db.transaction(store, 'readwrite').objectStore(store);
  const known = await settled(records.getAllKeys());
  for (const key of keys) {
    if (value === undefined) await settled(records.delete(key));
    else await settled(records.put(value, key));
  }
  // Leaving the page would undo a transaction that has not ended.
  await new Promise((resolve) => (records.transaction.oncomplete = resolve));
  db.close();
  return known as Key[];
};

export const storedKeys = (page: Page, store: string): Promise<Key[]> =>
  page.evaluate(overwrite, { store, keys: [] });

export const deleteStored = async (page: Page, store: string, keys: Key[]): Promise<void> => {
  await page.evaluate(overwrite, { store, keys });
};

export const overwriteStored = async (page: Page, store: string, keys: Key[]): Promise<void> => {
  await page.evaluate(overwrite, { store, keys, value: 'damaged' });
};

/** Replaces every file of My datacenters, or the one that is set aside, with the word "damaged". */
export const damageShelf = async (page: Page, shelf: 'kept' | 'aside'): Promise<void> => {
  const keys = await page.evaluate(overwrite, { shelf, store: 'files', keys: [] });
  await page.evaluate(overwrite, { shelf, store: 'files', keys, value: 'damaged' });
};

/** Writes a database as another version of the console left it, for a console that was never opened here. */
export const restoreStored = async (page: Page, database: StoredDatabase): Promise<void> => {
  await page.goto('./openapi.json');
  const name = `failover-lab ${new URL('.', page.url()).pathname}`;
  await page.evaluate(`void (globalThis.restoreDatabase = ${restoreDatabase.toString()})`);
  const stored: object = { ...database, name };
  await page.evaluate(
    (it) =>
      (
        globalThis as unknown as { restoreDatabase: (factory: IDBFactory, it: object) => Promise<void> }
      ).restoreDatabase(indexedDB, it),
    stored,
  );
};

/**
 * Makes the browser notice a lower quota, by a write that is too large. Returns the name of its error.
 * Chromium looks at the room that is left only when a write is larger than all of it was the last time. It compresses what it
 * stores, and random bytes stay as many as they are.
 */
export const exceedQuota = (page: Page, size: number) =>
  page.evaluate(
    (bytes) =>
      new Promise<string | undefined>((resolve) => {
        const file = new Uint8Array(bytes);
        for (let at = 0; at < bytes; at += 65_536) crypto.getRandomValues(file.subarray(at, at + 65_536));
        const request = indexedDB.open('of another page');
        request.onupgradeneeded = () => request.result.createObjectStore('files').put(file, 'file');
        request.onsuccess = () => resolve(undefined);
        request.onerror = () => resolve(request.error?.name);
      }),
    size,
  );
