/**
 * Stores the entries of My datacenters, each as the file that Save writes. The data for the list are stored separately,
 * because the files can be large.
 */
import type { Speed } from '../../protocol/frames.ts';

/** What every entry has. Drills and results are kept on shelves, too. */
export type Entry = {
  id: number;
  /** It takes precedence over the name in the file. */
  name: string;
  /** When it was stored, as text that sorts by time. */
  keptAt: string;
};

export type Kept = Entry & {
  /** A short text about its state. */
  state: string;
  /** The checksum of its design, actions and branches, and its simulated time. Entries of version 15 lack this. */
  work?: { sum: string; at: number };
  /** Only of the datacenter that waits during a lesson or a drill: its entry in My datacenters, its clock and its view. */
  resume?: { keptAs: number | null; isPlaying: boolean; speed: Speed; address: string };
};

export type Shelf<T = Kept> = {
  /** All entries, the latest first. */
  list: () => Promise<T[]>;
  add: (about: Omit<T, 'id'>, file: Blob) => Promise<number>;
  /** Replaces an entry as it was listed. Returns false, and changes nothing, if another window has changed it since. */
  replace: (listed: T, about: Omit<T, 'id'>, file: Blob) => Promise<boolean>;
  fileOf: (id: number) => Promise<Blob | null>;
  rename: (id: number, name: string) => Promise<void>;
  remove: (id: number) => Promise<void>;
};

const STORES = ['about', 'files'];

const settled = <T>(request: IDBRequest<T>): Promise<T> =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error ?? new Error('The request failed.'));
  });

const open = (factory: () => IDBFactory, name: string): Promise<IDBDatabase> => {
  const request = factory().open(name, 1);
  request.onupgradeneeded = () => {
    request.result.createObjectStore('about', { keyPath: 'id', autoIncrement: true });
    request.result.createObjectStore('files');
  };
  return settled(request);
};

type Stores = (store: string) => IDBObjectStore;

/** Files are stored as bytes, because Safari stores no Blob in a private window. */
const put = async (stores: Stores, about: object, bytes: ArrayBuffer): Promise<number> => {
  const id = (await settled(stores('about').put(about))) as number;
  await settled(stores('files').put(bytes, id));
  return id;
};

export const createShelf = <E extends Entry = Kept>(factory: () => IDBFactory, name: string): Shelf<E> => {
  /** Opens the database for each use, because an open database in one window can block another window. */
  const within = async <T>(mode: IDBTransactionMode, act: (stores: Stores) => Promise<T>): Promise<T> => {
    const db = await open(factory, name);
    try {
      const transaction = db.transaction(STORES, mode);
      const done = new Promise<void>((resolve, reject) => {
        transaction.oncomplete = () => resolve();
        transaction.onabort = () => reject(transaction.error ?? new Error('The transaction was aborted.'));
      });
      const [result] = await Promise.all([act((store) => transaction.objectStore(store)), done]);
      return result;
    } finally {
      db.close();
    }
  };

  return {
    list: () =>
      within('readonly', async (stores) => {
        const all = await settled(stores('about').getAll() as IDBRequest<E[]>);
        return all.toSorted((a, b) => (a.keptAt === b.keptAt ? b.id - a.id : a.keptAt < b.keptAt ? 1 : -1));
      }),
    add: async (about, file) => {
      const bytes = await file.arrayBuffer();
      return within('readwrite', (stores) => put(stores, about, bytes));
    },
    replace: async (listed, about, file) => {
      const bytes = await file.arrayBuffer();
      return within('readwrite', async (stores) => {
        const stored: unknown = await settled(stores('about').get(listed.id));
        if (JSON.stringify(stored) !== JSON.stringify(listed)) return false;
        await put(stores, { ...about, id: listed.id }, bytes);
        return true;
      });
    },
    fileOf: (id) =>
      within('readonly', async (stores) => {
        // Version 15 stored a Blob.
        const bytes = await settled(stores('files').get(id) as IDBRequest<ArrayBuffer | Blob | undefined>);
        return bytes ? new Blob([bytes]) : null;
      }),
    rename: (id, to) =>
      within('readwrite', async (stores) => {
        const about = await settled(stores('about').get(id) as IDBRequest<Kept | undefined>);
        if (about) await settled(stores('about').put({ ...about, name: to }));
      }),
    remove: (id) =>
      within('readwrite', async (stores) => {
        for (const store of STORES) await settled(stores(store).delete(id));
      }),
  };
};
