/** Keeps the last table and its corrections in this browser. Without storage, they last as long as the page. */
import type { Question } from './question.ts';

const STORE = 'assessment';
const KEY = 'last';

/** Some browsers cannot store a Blob, and a File could no longer be read once it was changed on the disk. */
type Stored = Omit<Question, 'source'> & { bytes: ArrayBuffer };

const resultOf = <T>(request: IDBRequest<T>): Promise<T> =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error ?? new Error('The request failed.'));
  });

const inStore = async <T>(
  mode: IDBTransactionMode,
  ask: (store: IDBObjectStore) => IDBRequest<T>,
): Promise<T> => {
  const opening = indexedDB.open(`failover-lab assessment ${new URL('.', location.href).pathname}`);
  opening.onupgradeneeded = () => opening.result.createObjectStore(STORE);
  const database = await resultOf(opening);
  try {
    const transaction = database.transaction(STORE, mode);
    const request = ask(transaction.objectStore(STORE));
    // A request succeeds before its transaction ends. A reload or a full disk can still undo it.
    await new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = () => reject(transaction.error ?? new Error('The transaction was aborted.'));
    });
    return request.result;
  } finally {
    database.close();
  }
};

let inPage: Question | null | undefined;
let writing: Promise<unknown> = Promise.resolve();

export const keptQuestion = async (): Promise<Question | null> => {
  if (inPage !== undefined) return inPage;
  const stored = await inStore<Stored | undefined>('readonly', (store) => store.get(KEY)).catch(
    () => undefined,
  );
  if (stored === undefined) return null;
  const { bytes, ...rest } = stored;
  return { ...rest, source: new Blob([bytes]) };
};

const write = async (question: Question | null): Promise<unknown> => {
  if (question === null) return inStore('readwrite', (store) => store.delete(KEY));
  const { source, ...rest } = question;
  const stored: Stored = { ...rest, bytes: await source.arrayBuffer() };
  return inStore('readwrite', (store) => store.put(stored, KEY));
};

/** null removes the table. Resolves to false if the browser cannot store it. */
export const keepQuestion = (question: Question | null): Promise<boolean> => {
  inPage = question;
  const written = writing
    .then(() => write(question))
    .then(
      () => true,
      () => false,
    );
  writing = written;
  return written;
};

const listeners = new Set<(question: Question) => void>();

export const onHandedOver = (listener: (question: Question) => void): (() => void) => {
  listeners.add(listener);
  return () => void listeners.delete(listener);
};

/** Gives the assessment a table from elsewhere, whether its view is open already or is about to be. */
export const handOver = (question: Question): void => {
  void keepQuestion(question);
  for (const listener of listeners) listener(question);
};
