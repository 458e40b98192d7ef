/** Fits written texts into the limits of a beat. */

/** Joins as many of `parts` as fit into `max` characters. A part is never cut, so that a name in it can be replaced. */
const partsThatFit = (parts: readonly string[], separator: string, max: number): string[] =>
  parts.filter((_, i) => parts.slice(0, i + 1).join(separator).length <= max);

/** The limits of the format. */
export const MAX_TITLE = 60;
const MAX_SENTENCE = 60;
const MAX_NOTES = 1_000;

/** Notes from whole sentences. They may have the user's names, in which a brace must not begin a figure. */
export const notes = (...parts: (string | false | null | undefined)[]): string =>
  partsThatFit(
    parts.flatMap((part) => (part ? part.replaceAll('{', '{{}') : [])),
    ' ',
    MAX_NOTES,
  ).join(' ');

export const fixed = (figures: Record<string, string | false | null>) =>
  Object.entries(figures).flatMap(([label, value]) => (value ? { label, value, fixed: true } : []));

/** Returns the first sentence that fits a line. The last one must, so it has no names. */
export const fittingSentence = (...texts: string[]): string =>
  (texts.find(({ length }) => length <= MAX_SENTENCE) ?? texts.at(-1)!).replaceAll('{', '{{}');
