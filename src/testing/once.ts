const results = new Map<string, unknown>();

/**
 * Calculates an expensive fixture once for all test files of a process. Each caller gets its own copy, so the result must be
 * plain data.
 */
export const once = <T>(key: string, calculate: () => T): T => {
  if (!results.has(key)) results.set(key, calculate());
  return structuredClone(results.get(key)) as T;
};
