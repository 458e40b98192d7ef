/** The sweep takes these checks for few histories, so here they get some for certain. */
import { expect, it } from 'vitest';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import { randomHistory } from '../../../simulation/engine/testing/random-history.ts';
import { sampleSize } from '../../sample-size.ts';
import { replicaHistory } from '../replica-histories.ts';
import { asImported, untruePrice, untrueTiles } from './risks.ts';

const seeds = (count: number) => Array.from({ length: count }, (_, number) => `risks/${number}`);

it.each(seeds(sampleSize(1, 40)))(
  'given the history %s, then the worst case of each kind says what its failure plays',
  (seed) => expect(untrueTiles(randomHistory(seed))).toEqual([]),
);

it.each(seeds(sampleSize(1, 20)))('given the history %s as an import, then so does each of those', (seed) =>
  expect(untrueTiles(asImported(randomHistory(seed), diceOf(seed)))).toEqual([]),
);

it.each(seeds(sampleSize(1, 20)))('given the history %s with replicas, then so does each of those', (seed) =>
  expect(untrueTiles(replicaHistory(seed))).toEqual([]),
);

it.each(seeds(sampleSize(1, 20)))(
  'given the history %s, then a fix costs what Options shows after it',
  (seed) => expect(untruePrice(randomHistory(seed), diceOf(seed))).toEqual([]),
);
