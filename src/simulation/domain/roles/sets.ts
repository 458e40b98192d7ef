/** Sets of groups that start after each other (R-1389). */
import type { ReadRole } from './settings.ts';

type Member = Pick<ReadRole, 'inSet' | 'needsSets'>;

/** The sets that `one` needs, directly or through other sets. */
export const setsNeededBy = (one: Member, all: readonly Member[]): Set<string> => {
  const needed = new Set(one.needsSets);
  for (const set of needed)
    for (const other of all) if (other.inSet === set) for (const next of other.needsSets) needed.add(next);
  return needed;
};

export const needsItself = (one: Member, all: readonly Member[]): boolean =>
  one.inSet !== null && setsNeededBy(one, all).has(one.inSet);
