/**
 * The key of a timed action of the file. It marks the action in the journal, so that it is started only once, however
 * often the datacenter is opened again.
 */
export const timedActionKey = (run: number, index: number): string => `file:${run}:${index}`;
/** Returns the position of the action in the file, or null if the action does not come from the file. */
export const timedActionIndexIn = (key: string | null): number | null => {
  const index = /^file:\d+:(\d+)$/.exec(key ?? '')?.[1];
  return index === undefined ? null : Number(index);
};
