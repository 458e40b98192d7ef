/**
 * Samples forecasts with discrete random outcomes, such as which node takes over or whether Chkdsk runs. These are far
 * from normally distributed, so their range is counted from many plays.
 */
import type { DurationEstimate } from '../../../domain/forecasts/forecast.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { clamp } from '../../../../lib/format/numbers.ts';
import type { RandomSource } from '../../kernel/kernel.ts';
import { keyedRandom } from '../../kernel/random.ts';
import type { World } from '../../kernel/world.ts';
import { concerning } from './bystanders.ts';
import { hasRandomness, MAX_WORK, playOnce, type ForecastAction } from './play.ts';

/** Nine out of ten outcomes lie between the minimum and the maximum of 19 samples. */
const MIN_RUNS = 19;
const MAX_RUNS = 120;
/** Copying the world costs about one queue entry per this many virtual machines. */
const VMS_PER_ENTRY = 5;

/** Each draw falls once into each of `runs` equal parts (a Latin hypercube), so rare events get their true share. */
const stratified = (runs: number): RandomSource[] => {
  const parts = Array.from({ length: runs }, (_, part) => part);
  const permutations = new Map<string, number[]>();
  return parts.map((run) => (_, stream, entity, ordinal) => {
    const draw = `${stream}|${entity}|${ordinal}`;
    if (!permutations.has(draw)) {
      const keys = parts.map((part) => keyedRandom('', '', draw, part));
      permutations.set(
        draw,
        parts.toSorted((a, b) => keys[a] - keys[b]),
      );
    }
    return (permutations.get(draw)![run] + 0.5) / runs;
  });
};

/** `isRough` means that `mayBeRough` reduced the number of plays. */
type Samples<R> = { outcomes: R[]; isRough?: boolean };

/**
 * Plays an action many times, or once if there is no randomness, and reads each outcome. Returns no outcomes if it is
 * refused or too expensive.
 */
export function* samples<T, R>(
  world: World,
  action: ForecastAction<T> & { mayBeRough?: boolean },
  read: (after: World) => R,
): Sliced<Samples<R>> {
  const isConcerned = concerning(world, action.clusters);
  const first = yield* playOnce(world, action, isConcerned);
  if (first === null) return { outcomes: [] };
  const work = first.world.nextSeq - world.nextSeq;
  if (work > MAX_WORK) return { outcomes: [] };
  if (!hasRandomness(world)) return { outcomes: [read(first.world)] };
  const affordable = Math.floor((2 * MAX_WORK) / (work + (world.nextId.vm ?? 0) / VMS_PER_ENTRY));
  const runs = clamp(affordable, MIN_RUNS, MAX_RUNS);
  const isRough = action.mayBeRough && runs > 2 * MIN_RUNS;
  const outcomes: R[] = [];
  for (const randomSource of stratified(isRough ? MIN_RUNS : runs))
    outcomes.push(read((yield* playOnce(world, action, isConcerned, randomSource))!.world));
  return { outcomes, isRough };
}

/**
 * Returns the median, and the range around it that comes closest to covering 90 % of the outcomes. Equal outcomes
 * cannot be split.
 */
export const countedSpan = (outcomes: readonly number[]): DurationEstimate => {
  const sorted = outcomes.toSorted((a, b) => a - b);
  const ms = sorted[sorted.length >> 1];
  const values = [...new Set(sorted)];
  let best = { leastMs: ms, mostMs: ms, miss: Infinity };
  for (const minMs of values.filter((value) => value <= ms))
    for (const maxMs of values.filter((value) => value >= ms)) {
      const share = (sorted.lastIndexOf(maxMs) - sorted.indexOf(minMs)) / (sorted.length + 1);
      const miss = Math.abs(share - 0.9);
      if (miss < best.miss) best = { leastMs: minMs, mostMs: maxMs, miss };
    }
  return { ms, leastMs: best.leastMs, mostMs: best.mostMs };
};
