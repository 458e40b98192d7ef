/** The inputs of the PowerShell prompt, oldest first. They are kept in the browser, for all datacenters. */
import { readStored, writeStored } from '../stored.ts';

/** Each copy of the app on a server has its own history, as it has its own progress. */
const key = () =>
  `failover-lab powershell ${new URL('.', globalThis.document?.baseURI ?? 'file:///').pathname}`;
/** Earlier versions had one history for all copies. */
const SHARED_KEY = 'powershell.history';
const MOST = 200;
/** Longer scripts would fill the storage that the settings of the console share. */
const LONGEST = 5_000;

/**
 * A secret can stand in a variable, a hash table or an abbreviated parameter, so the whole input stays out of the
 * storage.
 */
const SECRET = /passw|passphrase|pwd|secret|token|securestring|asplaintext|key\d*\b|[-\u2013\u2014]acce/i;
const isPublic = (input: string): boolean => !SECRET.test(input);

/** The inputs of this page from its first secret on. */
let recent: string[] = [];

const textsAt = (place: string): string[] => {
  const stored = readStored(place);
  return Array.isArray(stored) ? stored.filter((one) => typeof one === 'string') : [];
};

const readKept = (): string[] => {
  const shared = textsAt(SHARED_KEY);
  if (shared.length > 0) {
    writeStored(SHARED_KEY, []);
    writeStored(key(), [...textsAt(key()), ...shared.filter(isPublic)].slice(-MOST));
  }
  return textsAt(key());
};

export const readHistory = (): string[] => {
  const kept = readKept();
  const older = kept.slice(0, Math.max(0, kept.length - recent.filter(isPublic).length));
  return [...older, ...recent].slice(-MOST);
};

export const remember = (input: string): void => {
  if (input.trim() === '' || input.length > LONGEST || readHistory().at(-1) === input) return;
  if (isPublic(input)) writeStored(key(), [...readKept(), input].slice(-MOST));
  if (recent.length > 0 || !isPublic(input)) recent = [...recent, input].slice(-MOST);
};

/** Returns what brings the history back. */
export const clearHistory = (): (() => void) => {
  const [kept, before] = [readKept(), recent];
  writeStored(key(), []);
  recent = [];
  return () => {
    writeStored(key(), kept);
    recent = before;
  };
};
