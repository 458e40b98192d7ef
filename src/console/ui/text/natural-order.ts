import type { GridValue } from '../grid/grid-types.ts';

/*
 * Natural sort order, as in the Windows shell: case and accents are ignored, and `VM2` comes before `VM10`.
 * Intl.Collator does this at twenty times the cost, which matters for 8,000 rows at four updates a second. So each text
 * is converted to a cached key that compares by code unit.
 */
const keys = new Map<string, string>();
const MAX_KEYS = 50_000;

function naturalKey(text: string): string {
  let key = keys.get(text);
  if (key === undefined) {
    key = text
      .normalize('NFD')
      .replace(/\p{M}/gu, '')
      .toLowerCase()
      .replace(/\d+/g, (digits) => digits.padStart(15, '0'));
    if (keys.size >= MAX_KEYS) keys.clear();
    keys.set(text, key);
  }
  return key;
}

export type OrderKey = string | number | undefined;

/** Returns the sort key of a value, or undefined if there is no value. */
export function orderKey(value: GridValue): OrderKey {
  if (value === null || value === undefined) return undefined;
  return typeof value === 'string' ? naturalKey(value) : Number(value);
}

/** Ascending; numbers before texts. */
export function compareKeys(a: string | number, b: string | number): number {
  if (a === b) return 0;
  if (typeof a !== typeof b) return typeof a === 'string' ? 1 : -1;
  return a < b ? -1 : 1;
}

export function compareTexts(a: string, b: string): number {
  return compareKeys(naturalKey(a), naturalKey(b));
}
