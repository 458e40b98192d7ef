import * as fake from 'fake-indexeddb';
import { vi } from 'vitest';

/**
 * Stubs an empty IndexedDB, and the global classes that `idb` uses to recognize its objects. Undo that with
 * `vi.unstubAllGlobals`.
 */
export const stubDatabases = (): IDBFactory => {
  const indexedDB = new fake.IDBFactory();
  for (const [name, value] of Object.entries(fake)) if (name.startsWith('IDB')) vi.stubGlobal(name, value);
  vi.stubGlobal('indexedDB', indexedDB);
  return indexedDB;
};
