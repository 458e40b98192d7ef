/** Saves the last table and its corrections in IndexedDB. Without storage, they last as long as the page. */
import { openDB, type IDBPDatabase } from 'idb';
import { makingSpace } from '../../../lib/browser/disk-space.ts';
import type { AssessmentQuestion } from './question.ts';

const STORE = 'assessment';
const KEY = 'last';

/** Stores bytes, because some browsers cannot store a Blob, and a File becomes unreadable once it changes on disk. */
type Stored = Omit<AssessmentQuestion, 'source'> & { bytes: ArrayBuffer };

/**
 * Opens the database for one operation. Its `put` and `delete` wait until their transaction ends, because a reload can
 * still undo them before that.
 */
const inDatabase = async <T>(act: (database: IDBPDatabase) => Promise<T>): Promise<T> => {
  const database = await openDB(`failover-lab assessment ${new URL('.', document.baseURI).pathname}`, 1, {
    upgrade: (empty) => void empty.createObjectStore(STORE),
  });
  return act(database).finally(() => database.close());
};

let inPage: AssessmentQuestion | null | undefined;
let writing: Promise<unknown> = Promise.resolve();

export const loadQuestion = async (): Promise<AssessmentQuestion | null> => {
  if (inPage !== undefined) return inPage;
  const stored = await inDatabase<Stored | undefined>((from) => from.get(STORE, KEY)).catch(() => undefined);
  if (stored === undefined) return null;
  const { bytes, ...rest } = stored;
  return { ...rest, source: new Blob([bytes]) };
};

const write = async (question: AssessmentQuestion | null): Promise<unknown> => {
  if (question === null) return inDatabase((from) => from.delete(STORE, KEY));
  const { source, ...rest } = question;
  const stored: Stored = { ...rest, bytes: await source.arrayBuffer() };
  return inDatabase((into) => into.put(STORE, stored, KEY));
};

/**
 * Saves the table, or removes it if `question` is null. Resolves to false if the browser cannot store it. `isOwn` is false
 * for the sample, which has no real names.
 */
export const saveQuestion = (question: AssessmentQuestion | null, isOwn = true): Promise<boolean> => {
  inPage = question;
  const isHeld = question !== null && globalThis.heldWrites?.mustHold(isOwn);
  globalThis.heldWrites?.hold(STORE, isHeld ? () => write(question) : null);
  if (isHeld) return Promise.resolve(true);
  const written = writing
    .then(() => makingSpace(() => write(question)))
    .then(
      () => true,
      () => false,
    );
  writing = written;
  return written;
};

const listeners = new Set<(question: AssessmentQuestion) => void>();

export const onHandedOver = (listener: (question: AssessmentQuestion) => void): (() => void) => {
  listeners.add(listener);
  return () => void listeners.delete(listener);
};

/** Passes a table from another screen to the assessment view, whether that is already open or about to open. */
export const passToAssessment = (question: AssessmentQuestion): void => {
  void saveQuestion(question);
  for (const listener of listeners) listener(question);
};
