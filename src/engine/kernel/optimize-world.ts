import { KINDS } from '../../domain/records.ts';
import { copy } from './copy.ts';
import type { World } from './world.ts';

/** What is looked up by names that are put together while the engine runs. */
const tablesOf = (world: World): Record<string, unknown>[] => [
  ...KINDS.map((kind) => world[kind]),
  world.links,
  world.series,
];

/**
 * V8 makes an object of a fixed shape of a copied table with fewer than a thousand entries, and a look into that takes
 * ten times as long. It is a dictionary again once something other than the last entry was deleted.
 */
const asDictionary = (table: Record<string, unknown>): void => {
  table['\0first'] = null;
  table['\0last'] = null;
  delete table['\0first'];
  delete table['\0last'];
};

/** Replaces every id by the very string that is its key: for another one with the same letters, the key is searched first. */
const nameByKeys = (part: object, keys: ReadonlyMap<string, string>): void => {
  const into = part as Record<string, unknown>;
  for (const place in into) {
    const value = into[place];
    if (typeof value === 'string') into[place] = keys.get(value) ?? value;
    else if (typeof value === 'object' && value !== null) nameByKeys(value, keys);
  }
};

/** A copy that is as fast to play as the original, whose ids it shares. */
export const playableCopy = (world: World): World => {
  const made = copy(world);
  tablesOf(made).forEach(asDictionary);
  return made;
};

/** Makes a world that comes from storage as fast to play as the one that was built. It says the same as before. */
export const optimizeWorld = (world: World): World => {
  const tables = tablesOf(world);
  tables.forEach(asDictionary);
  const keys = new Map(tables.flatMap((table) => Object.keys(table).map((key) => [key, key])));
  // Nothing is looked up by what is over.
  const { history: _, ...present } = world;
  nameByKeys(present, keys);
  return world;
};
