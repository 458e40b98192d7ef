/** jsonc-parser copies spaces one by one, which takes 5 s for a run of 30 MB. */
const LONG_GAP = /(?<![ \t])[ \t]{256}[ \t]*/g;

/** Replaces each long run of spaces by one. `original` converts a position in the result to one in the given text. */
export const withoutLongGaps = (text: string): { short: string; original: (at: number) => number } => {
  const gaps = [...text.matchAll(LONG_GAP)];
  return {
    short: text.replaceAll(LONG_GAP, ' '),
    original: (at) =>
      gaps.reduce((moved, { index, 0: gap }) => (index < moved ? moved + gap.length - 1 : moved), at),
  };
};
