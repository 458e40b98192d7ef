import type { Seen } from '../seen.ts';

/** `words` holds the pattern's first two capture groups; `n` and `m` are the same as numbers. */
type Check = (seen: Seen, matched: { words: string[]; n: number; m: number }) => boolean;

/** Phrases of stories, with what the stage has to show for each. `#` matches a number, in digits or as a word. */
export type Phrases = [RegExp, Check][];

export const onBothSides = (seen: Seen, check: (side: Seen) => boolean): boolean =>
  seen.panels.length === 2 && seen.panels.every(check);

export const isEmpty = (host: Seen): boolean => host.count('vm') === 0;
