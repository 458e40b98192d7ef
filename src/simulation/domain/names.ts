/** Names of things, as files and requests give them and as Windows compares them. */

/**
 * Normalizes a name, so that names that look the same are equal. macOS separates letters from their accents, and copied
 * text can have unusual or surrounding spaces.
 */
export const cleanName = (written: string): string =>
  (/[^ -~]/.test(written) ? written.normalize('NFC').replaceAll(/\p{Zs}/gu, ' ') : written).trim();

const PLAIN = String.raw`^[\p{L}\p{N}][\p{L}\p{N} ._()&-]{0,62}$`;
/**
 * Many scripts write vowels as combining marks. This is a separate alternative, so that the published pattern only gets
 * wider.
 */
const WITH_MARKS = String.raw`^[\p{L}\p{N}][\p{L}\p{M}\p{N} ._()&-]{0,62}$`;
export const NAME_PATTERN = new RegExp(`${PLAIN}|${WITH_MARKS}`, 'u');

export const NAME_RULE =
  '1 to 63 letters, digits, spaces or any of . _ - ( ) &, beginning with a letter or digit';

export const CLUSTER_NAME_RULE =
  '1 to 15 letters, digits or hyphens, with a letter, and no hyphen at either end';

/**
 * Whether Windows takes a name for a new cluster, which becomes a computer's name in NetBIOS and DNS. Files and
 * histories keep the wider rule of all names.
 */
export const isClusterName = (name: string): boolean =>
  /^(?!-)(?=.*\p{L})[\p{L}\p{M}\p{N}-]{1,15}(?<!-)$/u.test(name);

/**
 * Free text, such as the title of a datacenter: anything that fits on a line. Only characters that would break the line
 * or change the text direction are excluded. The name patterns come first, so that the published pattern only gets
 * wider.
 */
const LINE = String.raw`^(?=.*\S)[^\p{Cc}\p{Cs}\p{Zl}\p{Zp}\u202A-\u202E\u2066-\u2069]{1,100}$`;
export const LINE_PATTERN = new RegExp(`${PLAIN}|${WITH_MARKS}|${LINE}`, 'u');
export const LINE_RULE = 'one line of 1 to 100 characters';
export const cleanLine = (written: string): string => cleanName(written.replaceAll('\t', ' '));

/** Invisible characters make different names look the same, and some change the text direction. */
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

/** Whether text can be stored and shown: it has no NUL character and no lone surrogate. */
export const isWhole = (text: string): boolean => !/[\0\p{Surrogate}]/u.test(text);

/**
 * Returns a key that is equal for names that Windows treats as the same. Windows compares in uppercase, letter by
 * letter.
 */
export const nameKey = (name: string): string => {
  const capitals = name.toUpperCase();
  if (capitals.length === name.length) return capitals;
  // Some letters become two in uppercase, as ß becomes SS; Windows leaves those unchanged.
  return name.replaceAll(/./gu, (letter) => {
    const capital = letter.toUpperCase();
    return capital.length === letter.length ? capital : letter;
  });
};
