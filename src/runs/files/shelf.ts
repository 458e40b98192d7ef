/**
 * Stores datacenters besides the open one, each as the file that Save writes. The data for the list are stored separately,
 * because the files can be large.
 */
export type Kept = {
  id: number;
  name: string;
  /** When it was stored, as text that sorts by time. */
  keptAt: string;
  /** A short text about its state. */
  state: string;
};

export type Shelf = {
  /** All stored datacenters, the latest first. */
  list: () => Promise<Kept[]>;
  /** Replaces the datacenter with this id or, without an id, adds a new one. */
  keep: (about: Omit<Kept, 'id'>, file: Blob, id?: number) => Promise<number>;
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

export const createShelf = (factory: () => IDBFactory, name: string): Shelf => {
  type Stores = (store: string) => IDBObjectStore;
  /** Opens the database for each use, because an open database in one window can block another window. */
  const within = async <T>(mode: IDBTransactionMode, act: (stores: Stores) => Promise<T>): Promise<T> => {
    const db = await open(factory, name);
    try {
      const transaction = db.transaction(STORES, mode);
      const done = new Promise<void>((resolve, reject) => {
        transaction.oncomplete = () => resolve();
        transaction.onabort = () => reject(transaction.error ?? new Error('The transaction was aborted.'));
      });
      const result = await act((store) => transaction.objectStore(store));
      await done;
      return result;
    } finally {
      db.close();
    }
  };

  return {
    list: () =>
      within('readonly', async (stores) => {
        const all = await settled(stores('about').getAll() as IDBRequest<Kept[]>);
        return all.toSorted((a, b) => (a.keptAt === b.keptAt ? b.id - a.id : a.keptAt < b.keptAt ? 1 : -1));
      }),
    keep: (about, file, id) =>
      within('readwrite', async (stores) => {
        const key = (await settled(
          stores('about').put(id === undefined ? about : { ...about, id }),
        )) as number;
        await settled(stores('files').put(file, key));
        return key;
      }),
    fileOf: (id) =>
      within(
        'readonly',
        async (stores) => (await settled(stores('files').get(id) as IDBRequest<Blob>)) ?? null,
      ),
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
