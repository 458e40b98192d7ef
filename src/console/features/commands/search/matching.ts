/** Scores how well the typed words match an action's names, from 0 (no match) to 1 (a whole name). */

export const splitWords = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

/** Stop words, which need not match. They still count when they do: "turn on" is not "turn off". */
const FILLERS: ReadonlySet<string> = new Set(
  splitWords('a an the to of on in for from and or my this how do i can want put into simulate test'),
);

export const isFiller = (word: string): boolean => FILLERS.has(word);

/** The shortest word in which typos are corrected. In a shorter word, one typo can produce almost any other word. */
const MIN_LENGTH_FOR_TYPOS = 4;
const MAX_LENGTH_FOR_TYPOS = 24;

/**
 * Returns the spellings that are one typo away, as lists of characters in which `\p{L}` is any letter. Digits are never
 * corrected, because HVNODE03 is not a misspelling of HVNODE02.
 */
export const typosOf = (word: string): string[][] => {
  const letters = Array.from(word);
  if (letters.length < MIN_LENGTH_FOR_TYPOS || letters.length > MAX_LENGTH_FOR_TYPOS) return [];
  return letters.flatMap((letter, at) => {
    const missed = letters.toSpliced(at, 0, '\\p{L}');
    if (/\d/.test(letter)) return [missed];
    const swapped = letters.toSpliced(at, 2, ...letters.slice(at, at + 2).toReversed());
    return [missed, swapped, letters.toSpliced(at, 1), letters.with(at, '\\p{L}')];
  });
};

const stemOf = (word: string): string => word.replace(/(?<=...)(ing|ion|ed|es|e|s)$/, '');

export type TypedWord = { text: string; fit: (word: string) => number };

/** Builds the matcher for a typed word. It matches only from the start of a word: "move" does not find "Remove". */
export const typedWord = (text: string, withTypos: boolean): TypedWord => {
  const stem = stemOf(text);
  const typos = withTypos ? typosOf(text).map((letters) => letters.join('')) : [];
  const typoPattern = typos.length > 0 ? new RegExp(`^(?:${typos.join('|')})$`, 'u') : null;
  const fit = (word: string): number => {
    if (word === text) return 1;
    if (word.startsWith(text)) return 0.7 + (0.2 * text.length) / word.length;
    if (word.startsWith(stem) && stemOf(word) === stem) return 0.8;
    return typoPattern?.test(word) ? 0.6 : 0;
  };
  return { text, fit };
};

export type SearchTerms = {
  /** The words of the title, then those of each synonym. */
  names: readonly (readonly string[])[];
  /** Words for the kind of object or the menu, which distinguish similar actions: "reboot server". */
  context: readonly string[];
  description: readonly string[];
};

const bestFit = ({ fit }: TypedWord, words: readonly string[]): number =>
  words.reduce((best, word) => Math.max(best, fit(word)), 0);

const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / Math.max(1, values.length);

/**
 * Returns how well the typed words match an entry's terms. The score is 0 unless every word matches, apart from stop
 * words. The more of a name the words cover, the higher the score.
 */
export const matchScoreOf = (
  typed: readonly TypedWord[],
  { names, context, description }: SearchTerms,
): number => {
  const significant = typed.filter(({ text }) => !isFiller(text));
  const needed = significant.length > 0 ? significant : typed;
  const anywhere = needed.map((word) =>
    Math.max(
      0.9 * bestFit(word, context),
      0.7 * bestFit(word, names.flat()),
      0.3 * bestFit(word, description),
    ),
  );
  if (anywhere.includes(0)) return 0;
  const covered = (word: string): number => {
    if (typed.some(({ text }) => text === word)) return 1;
    return isFiller(word) ? 0.5 : Math.max(0, ...needed.map(({ fit }) => fit(word)));
  };
  const scores = names.map((name, at) => {
    const found = mean(needed.map((word, i) => Math.max(anywhere[i], bestFit(word, name))));
    return found * (0.6 + 0.4 * mean(name.map(covered))) * (at === 0 ? 1 : 0.98);
  });
  return Math.max(...scores);
};
