/**
 * Replaces the seed, which is free text and may be a company's name. Another seed with the same hash gives the same
 * run.
 */
import { FNV_START, fold } from '../../../domain/text/text-hash.ts';

/** Multiplying by this undoes the multiplication of `fold`. */
const INVERSE_PRIME = 0x359c449b;
const BEGINNINGS = 65_536;

/** Returns the hash that `fold` turns into `end` with this text. */
const unfold = (text: string, end: number): number => {
  let hash = end;
  for (let i = text.length - 1; i >= 0; i -= 1) hash = Math.imul(hash, INVERSE_PRIME) ^ text.charCodeAt(i);
  return hash;
};

let beginnings: Map<number, number> | null = null;

/**
 * Returns a numeric seed that gives the same random draws as `seed`. A meet-in-the-middle search takes about 65,000
 * tries from each end instead of four billion.
 */
export const neutralSeed = (seed: string): string => {
  if (/^\d{1,4}$/.test(seed)) return seed;
  beginnings ??= new Map(Array.from({ length: BEGINNINGS }, (_, n) => [fold(`${n}-`, FNV_START), n]));
  const wanted = fold(seed, FNV_START);
  for (let ending = 0; ; ending += 1) {
    const beginning = beginnings.get(unfold(String(ending), wanted));
    if (beginning !== undefined) return `${beginning}-${ending}`;
  }
};
