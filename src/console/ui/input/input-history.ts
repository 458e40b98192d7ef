/**
 * The command history of the PowerShell prompt, oldest first. It is stored in the browser and shared by all
 * datacenters.
 */
import { readStored, writeStored } from '../stored.ts';

/** Each deployment of the app on a server has its own history, just as it has its own progress. */
const key = () =>
  `failover-lab powershell ${new URL('.', globalThis.document?.baseURI ?? 'file:///').pathname}`;
/** The key under which earlier versions stored one history for all deployments. */
const SHARED_KEY = 'powershell.history';
const MAX_ENTRIES = 200;
/** Longer inputs are not saved: they would fill the storage, which also holds the console's settings. */
const LONGEST = 5_000;

/**
 * Matches input that may contain a secret. A secret can be in a variable, a hash table or an abbreviated parameter, so
 * the whole input is left out of storage.
 */
const SECRET = /passw|passphrase|pwd|secret|token|securestring|asplaintext|key\d*\b|[-\u2013\u2014]acce/i;
const isPublic = (input: string): boolean => !SECRET.test(input);

/** The inputs since the first secret was entered on this page, held in memory. */
let recent: string[] = [];

const textsAt = (place: string): string[] => {
  const stored = readStored(place);
  return Array.isArray(stored) ? stored.filter((one) => typeof one === 'string') : [];
};

const readSaved = (): string[] => {
  const shared = textsAt(SHARED_KEY);
  if (shared.length > 0) {
    writeStored(SHARED_KEY, []);
    writeStored(key(), [...textsAt(key()), ...shared.filter(isPublic)].slice(-MAX_ENTRIES));
  }
  return textsAt(key());
};

export const readHistory = (): string[] => {
  const saved = readSaved();
  const older = saved.slice(0, Math.max(0, saved.length - recent.filter(isPublic).length));
  return [...older, ...recent].slice(-MAX_ENTRIES);
};

export const rememberInput = (input: string): void => {
  if (input.trim() === '' || input.length > LONGEST || readHistory().at(-1) === input) return;
  if (isPublic(input)) writeStored(key(), [...readSaved(), input].slice(-MAX_ENTRIES));
  if (recent.length > 0 || !isPublic(input)) recent = [...recent, input].slice(-MAX_ENTRIES);
};

/** Clears the history, and returns a function that restores it. */
export const clearHistory = (): (() => void) => {
  const [saved, before] = [readSaved(), recent];
  writeStored(key(), []);
  recent = [];
  return () => {
    writeStored(key(), saved);
    recent = before;
  };
};
