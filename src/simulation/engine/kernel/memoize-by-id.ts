import { numberOf } from './world.ts';

/**
 * Memoizes a pure function by the number of its id, for a kind that has few entities. Keys are built from ids all the
 * time, and a new string must be hashed for each lookup, while a cached one need not be.
 */
export const memoizeById = <Id extends string, T>(make: (id: Id) => T): ((id: Id) => T) => {
  const known: T[] = [];
  return (id) => (known[numberOf(id)] ??= make(id));
};
