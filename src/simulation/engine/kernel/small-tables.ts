/**
 * Caches `Object.values` of each table until a record is added or removed. Rules list tables at every step, and
 * building the list costs more than scanning it.
 */
const listCache = new WeakMap<object, readonly unknown[]>();

export const allOf = <T>(table: Readonly<Record<string, T>>): readonly T[] => {
  const found = listCache.get(table);
  if (found !== undefined) return found as readonly T[];
  const all = Object.values(table);
  listCache.set(table, all);
  return all;
};

/** Drops a table's cached list after a record was added or removed. */
export const invalidateTable = (table: object): void => void listCache.delete(table);

type Reader = { all: () => readonly unknown[]; one: (id: string) => unknown };
const readers = new WeakMap<object, Reader>();

/** Registers a `reader` that reads the entries of a copy-on-read table without copying them. */
export const readWith = (table: object, reader: Reader): void => void readers.set(table, reader);

/**
 * Returns all entities of a large table, for a search that neither changes nor keeps them. In a forecast's lazy copy,
 * `Object.values` would copy them all, which takes 50 ms for 8,000 LUNs.
 */
export const readAll = <T>(table: Readonly<Record<string, T>>): readonly T[] =>
  (readers.get(table)?.all() as readonly T[] | undefined) ?? allOf(table);

/** Like `readAll`, for one id. */
export const readOne = <T>(table: Readonly<Record<string, T>>, id: string): T | undefined =>
  (readers.get(table)?.one(id) as T | undefined) ?? table[id];

/** Like `readAll`, for the given ids. */
export const readEach = <T>(table: Readonly<Record<string, T>>, ids: readonly string[]): T[] => {
  const reader = readers.get(table);
  return ids.map((id) => (reader ? (reader.one(id) as T) : table[id]));
};

/** Returns the entities that match a predicate. In a forecast's lazy copy, only these are copied. */
export const allWhere = <T extends { readonly id: string }>(
  table: Readonly<Record<string, T>>,
  passes: (entity: T) => boolean,
): T[] => {
  const found = readAll(table).filter(passes);
  return readers.has(table) ? found.map(({ id }) => table[id]) : found;
};
