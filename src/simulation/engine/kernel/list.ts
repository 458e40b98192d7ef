/**
 * Returns an empty array for objects that are appended often. The JavaScript engine treats `[]` as an array of numbers
 * until the first object arrives, and code that sees both kinds appends several times slower.
 */
export const listOf = <T extends object>(): T[] => {
  const list: (T | object)[] = [{}];
  list.pop();
  return list as T[];
};

/** Removes an item from a list in place, keeping the order. Unlike `splice`, it allocates no result array. */
export const takeOut = <T>(list: T[], thing: T): void => {
  const at = list.indexOf(thing);
  if (at < 0) return;
  for (let i = at + 1; i < list.length; i += 1) list[i - 1] = list[i];
  list.pop();
};

/**
 * An empty array that thousands of records share, so that reading it touches no memory of their own. Use it only for
 * lists that are replaced, never appended to.
 */
export const NONE: readonly never[] = [];
