/** Names of things, as files and requests give them and as Windows compares them. */

/**
 * One spelling for names that look the same. macOS takes letters and their accents apart, and copied text brings spaces of
 * other kinds along, or at its ends.
 */
export const cleanName = (written: string): string =>
  (/[^ -~]/.test(written) ? written.normalize('NFC').replaceAll(/\p{Zs}/gu, ' ') : written).trim();

const PLAIN = String.raw`^[\p{L}\p{N}][\p{L}\p{N} ._()&-]{0,62}$`;
/** Many scripts write vowels as marks. An alternative of its own, so that the published pattern only gets wider. */
const WITH_MARKS = String.raw`^[\p{L}\p{N}][\p{L}\p{M}\p{N} ._()&-]{0,62}$`;
export const NAME_PATTERN = new RegExp(`${PLAIN}|${WITH_MARKS}`, 'u');

export const NAME_RULE =
  '1 to 63 letters, digits, spaces or any of . _ - ( ) &, beginning with a letter or digit';

/**
 * Text without a technical rule, such as the title of a datacenter: whatever fits on a line. Left out is only what would
 * break the line or turn the text around it. The patterns of names stand first, so that the published one only gets wider.
 */
const LINE = String.raw`^(?=.*\S)[^\p{Cc}\p{Cs}\p{Zl}\p{Zp}\u202A-\u202E\u2066-\u2069]{1,100}$`;
export const LINE_PATTERN = new RegExp(`${PLAIN}|${WITH_MARKS}|${LINE}`, 'u');
export const LINE_RULE = 'one line of 1 to 100 characters';
export const cleanLine = (written: string): string => cleanName(written.replaceAll('\t', ' '));

/** Two names with and without them would look the same, and some turn the characters around them. */
const INVISIBLE = /[\p{C}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/gu;
const withoutInvisible = (name: string): string => name.replaceAll(INVISIBLE, '');

export const isVisible = (name: string): boolean => withoutInvisible(name) === name;

/** Characters that count as letters or symbols but show nothing: the empty Braille cell, and placeholders. */
const BLANK = /[\u2800\uFFFC\u{1D159}]/gu;

export const READABLE_RULE = 'a name with at least one letter, digit or symbol';

/**
 * Whether a name shows anything that could be read in a list. Spaces, accents without a letter and invisible characters do
 * not. Only new names are checked, because earlier versions stored such names.
 */
export const isReadable = (name: string): boolean =>
  /[\p{L}\p{N}\p{P}\p{S}]/u.test(withoutInvisible(name).replaceAll(BLANK, ''));

/** Whether a value would be a name if it had no invisible characters. */
export const isNameButInvisible = (value: unknown): boolean =>
  typeof value === 'string' && !isVisible(value) && NAME_PATTERN.test(cleanName(withoutInvisible(value)));

/** Whether text can be stored and shown: it has no zero character and no half of a surrogate pair. */
export const isWhole = (text: string): boolean => !/[\0\p{Surrogate}]/u.test(text);

/** The same for two names that Windows takes for one: it compares capitals, letter by letter. */
export const nameKey = (name: string): string => {
  const capitals = name.toUpperCase();
  if (capitals.length === name.length) return capitals;
  // Some letters have two capitals, as ß has SS; Windows leaves them as they are.
  return name.replaceAll(/./gu, (letter) => {
    const capital = letter.toUpperCase();
    return capital.length === letter.length ? capital : letter;
  });
};
