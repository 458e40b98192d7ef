import type { GridValue } from './grid/grid-types.ts';

/*
 * The order of the Windows shell: case and accents do not count, `VM2` comes before `VM10`.
 * Intl.Collator does this too, at twenty times the cost, which 8,000 rows at four updates a second
 * would notice. So each text is turned once into a key that compares by code unit.
 */
const keys = new Map<string, string>();
const MOST_KEYS = 50_000;

function naturalKey(text: string): string {
  let key = keys.get(text);
  if (key === undefined) {
    key = text
      .normalize('NFD')
      .replace(/\p{M}/gu, '')
      .toLowerCase()
      .replace(/\d+/g, (digits) => digits.padStart(15, '0'));
    if (keys.size >= MOST_KEYS) keys.clear();
    keys.set(text, key);
  }
  return key;
}

/** Ascending; numbers before texts. */
export function compareValues(a: GridValue, b: GridValue): number {
  if (a === b) return 0;
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  if (typeof a === 'string' && typeof b === 'string') return compareTexts(a, b);
  if (typeof a === typeof b) return Number(a) - Number(b);
  return typeof a === 'string' ? 1 : -1;
}

function compareTexts(a: string, b: string): number {
  const keyA = naturalKey(a);
  const keyB = naturalKey(b);
  if (keyA === keyB) return 0;
  return keyA < keyB ? -1 : 1;
}
