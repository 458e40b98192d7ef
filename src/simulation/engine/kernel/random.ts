import { FNV_START, fold, mix } from '../../domain/text/text-hash.ts';
import { LOGNORMAL_10, LOGNORMAL_12, quantile } from './quantiles.ts';

/** The purpose of a draw, each for one kind of entity. Adding a stream does not change the draws of the others. */
export type RandomStream =
  | 'owner'
  | 'saveJitter'
  | 'ownerJitter'
  | 'restoreJitter'
  | 'chkdsk'
  | 'chkdskLength'
  | 'ccrLogs'
  | 'mirror'
  | 'heartbeat'
  | 'memoryDemand';

/** A 32-bit hash of text (FNV-1a, finished by a mixer). */
export const hashText = (text: string, start = FNV_START): number => mix(fold(text, start));

/**
 * Returns a number in [0, 1) that depends only on the seed, stream, entity and ordinal. It is the hash of the four
 * joined by `|`, computed without building that string.
 */
export const keyedRandom = (seed: string, stream: string, entity: string, ordinal: number): number =>
  drawOf(keyOf(seed, stream, entity), ordinal);

const keyOf = (seed: string, stream: string, entity: string): number => {
  let h = fold('|', fold(seed, FNV_START));
  h = fold('|', fold(stream, h));
  return fold('|', fold(entity, h));
};

const drawOf = (key: number, ordinal: number): number => mix(fold(String(ordinal), key)) / 4_294_967_296;

/** Returns a function that produces the numbers of `keyedRandom` in sequence, from ordinal 0. */
export const keyedRandomSequence = (seed: string, stream: string, entity: string): (() => number) => {
  const key = keyOf(seed, stream, entity);
  let ordinal = 0;
  return () => drawOf(key, ordinal++);
};

/** Random duration factors for a transfer (sigma 0.10) and, below, for the fixed steps of a move (sigma 0.12). */
export const transferJitter = (u: number): number => quantile(LOGNORMAL_10, u);
export const ownerJitter = (u: number): number => quantile(LOGNORMAL_12, u);
