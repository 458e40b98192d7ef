/** Opens the IndexedDB database of one app installation, and reads whatever is still readable. */

/**
 * Version number of the database. All layouts have the same stores. A higher number keeps older versions from opening
 * newer data, which they would treat as damaged, or store again without the branches.
 */
const LAYOUT = 3;
/** Some browsers neither open nor refuse a database in a private window. */
const OPEN_TIMEOUT_MS = 5_000;

const settled = <T>(request: IDBRequest<T>): Promise<T> =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error ?? new Error('The database failed.'));
  });

export const completed = (transaction: IDBTransaction): Promise<void> =>
  new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve();
    transaction.onabort = () => reject(transaction.error ?? new Error('The database failed.'));
  });

type Call = (...args: never[]) => Promise<unknown>;

/**
 * Makes each of these functions wait until all earlier calls have ended. If WebKit ends a worker that has two
 * transactions open, as a reload can, the second blocks the database until the browser quits (WebKit bug 324094).
 */
export const oneAtATime = <Calls extends Record<keyof Calls, Call>>(calls: Calls): Calls => {
  let last: Promise<unknown> = Promise.resolve();
  const inTurn =
    (call: Call): Call =>
    (...args) => {
      const result = last.then(() => call(...args));
      last = result.catch(() => {});
      return result;
    };
  return Object.fromEntries(Object.entries<Call>(calls).map(([name, call]) => [name, inTurn(call)])) as Calls;
};

const within = <T>(ms: number, promise: Promise<T>): Promise<T> =>
  new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('The database failed.')), ms);
    void promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });

const makeStores = (db: IDBDatabase): void => {
  db.createObjectStore('run');
  db.createObjectStore('entries', { keyPath: 'index' });
  db.createObjectStore('checkpoints', { autoIncrement: true });
};

/**
 * Opens the database. For reading, it keeps the layout that it has. `lost` is called if the browser or a newer version
 * closes the connection.
 */
export const openDatabase = async (
  factory: () => IDBFactory,
  name: string,
  toWrite: boolean,
  lost: () => void,
): Promise<IDBDatabase> => {
  const request = toWrite ? factory().open(name, LAYOUT) : factory().open(name);
  request.onupgradeneeded = ({ oldVersion }) => {
    if (oldVersion === 0) makeStores(request.result);
  };
  const opening = settled(request);
  const db = await within(OPEN_TIMEOUT_MS, opening).catch((error: unknown) => {
    // A connection that opens late must be closed, or it would block the next upgrade.
    opening.then(
      (late) => late.close(),
      () => {},
    );
    throw error;
  });
  db.onversionchange = () => {
    db.close();
    lost();
  };
  db.onclose = lost;
  return db;
};

const valuesOf = (store: IDBObjectStore): Promise<Map<IDBValidKey, unknown>> =>
  Promise.all([settled(store.getAllKeys()), settled(store.getAll() as IDBRequest<unknown[]>)]).then(
    ([keys, values]) => new Map(keys.map((key, i) => [key, values[i]])),
  );

/** Runs a transaction that only reads, and waits for its end even if a request fails. */
const reading = async <T>(
  db: IDBDatabase,
  names: readonly string[],
  read: (transaction: IDBTransaction) => Promise<T>,
): Promise<T> => {
  const transaction = db.transaction(names, 'readonly');
  const ended = completed(transaction).catch(() => {});
  try {
    return await read(transaction);
  } finally {
    await ended;
  }
};

/** Reads a store entry by entry, and leaves out the entries that are damaged. */
const readUndamaged = async (db: IDBDatabase, name: string): Promise<Map<IDBValidKey, unknown>> => {
  const ask = <T>(request: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> =>
    reading(db, [name], (transaction) => settled(request(transaction.objectStore(name))));
  const left = new Map<IDBValidKey, unknown>();
  for (const key of await ask((store) => store.getAllKeys())) {
    const value: unknown = await ask((store) => store.get(key)).catch(() => undefined);
    if (value !== undefined) left.set(key, value);
  }
  return left;
};

/**
 * Reads whole stores in one transaction. If that fails, it reads entry by entry, because one damaged value makes a
 * browser refuse its whole store.
 */
export const readStores = async (
  db: IDBDatabase,
  names: readonly string[],
): Promise<Map<IDBValidKey, unknown>[]> => {
  try {
    return await reading(db, names, (transaction) =>
      Promise.all(names.map((name) => valuesOf(transaction.objectStore(name)))),
    );
  } catch {
    const stores: Map<IDBValidKey, unknown>[] = [];
    for (const name of names) stores.push(await readUndamaged(db, name));
    return stores;
  }
};
