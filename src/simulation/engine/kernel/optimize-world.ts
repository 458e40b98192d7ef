import { KINDS } from '../../domain/records.ts';
import { copy } from './copy.ts';
import type { World } from './world.ts';

/** Returns the tables that are looked up by keys built at run time. */
const tablesOf = (world: World): Record<string, unknown>[] => [
  ...KINDS.map((kind) => world[kind]),
  world.links,
  world.series,
];

/**
 * Forces a table into V8's dictionary mode, which deleting any entry but the last does. V8 gives a copied table of
 * under a thousand entries a fixed shape, and lookups in it take ten times as long.
 */
const asDictionary = (table: Record<string, unknown>): void => {
  table['\0first'] = null;
  table['\0last'] = null;
  delete table['\0first'];
  delete table['\0last'];
};

/**
 * Interns ids: replaces each with the string instance that is its table key. With a merely equal string, each lookup
 * must first search for the key.
 */
const internIds = (part: object, keys: ReadonlyMap<string, string>): void => {
  const into = part as Record<string, unknown>;
  for (const field in into) {
    const value = into[field];
    if (typeof value === 'string') into[field] = keys.get(value) ?? value;
    else if (typeof value === 'object' && value !== null) internIds(value, keys);
  }
};

export const withFastTables = (world: World): World => {
  tablesOf(world).forEach(asDictionary);
  return world;
};

/** Returns a copy that simulates as fast as the original, whose id strings it shares. */
export const playableCopy = (world: World): World => withFastTables(copy(world));

/** Makes a stored world simulate as fast as a freshly built one, without changing its content. */
export const optimizeWorld = (world: World): World => {
  const tables = tablesOf(world);
  tables.forEach(asDictionary);
  const keys = new Map(tables.flatMap((table) => Object.keys(table).map((key) => [key, key])));
  // The ids in past events are not used for lookups.
  const { history: _, ...present } = world;
  internIds(present, keys);
  return world;
};
