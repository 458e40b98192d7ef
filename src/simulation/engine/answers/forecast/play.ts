/**
 * Forecasts an action by playing it: simulating it on a copy of the datacenter with the real rules. The forecast
 * therefore accounts for other transfers, failures in progress and concurrent actions.
 */
import type { SimEvent } from '../../../domain/events.ts';
import type { DurationEstimate, WithWarnings } from '../../../domain/forecasts/forecast.ts';
import type { ClusterId } from '../../../domain/ids.ts';
import { HOUR } from '../../../domain/units.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { engineOn, type Engine } from '../../wiring/core.ts';
import type { RandomSource } from '../../kernel/kernel.ts';
import { lazyCopy } from '../../kernel/lazy-copy.ts';
import { keyedRandom } from '../../kernel/random.ts';
import type { World } from '../../kernel/world.ts';
import { lazyEngineParts } from '../../wiring/lazy-rules.ts';
import { wiring } from '../../wiring/wiring.ts';
import { concerning } from './bystanders.ts';

/** The default time limit of a play. The manager gives up earlier than this. */
const LONGEST_MS = 4 * HOUR;

/** Long enough for a host to shut down, boot and rejoin. Excludes the cluster's retries an hour after a failure. */
export const HORIZON_MS = HOUR - 1;

/** The budget of queue entries for all plays of a forecast. Only a burst of activity in one cluster exceeds it. */
export const MAX_WORK = 8_000;

export type ForecastAction<T> = {
  /** The affected clusters. Null represents an unclustered host, which can share an array with them. */
  clusters: readonly (ClusterId | null)[];
  /** Starts the action. Returns null if it is refused. */
  start: (engine: Engine) => T | null;
  isOver: (world: World, started: T) => boolean;
  /** Called after the start and after each instant, to record states that the end of the play no longer shows. */
  watch?: (world: World, started: T) => void;
  /** Called at the same instants as `watch`, and at the last one. */
  observe?: (engine: Engine, isLast: boolean) => void;
  /** The limits of a play, in simulated time and in queue entries. */
  limits?: { ms: number; work: number };
};

/** The end of one play, with its events. `isComplete` is false if the work limit cut it short. */
export type PlayEnding = { after: World; events: readonly SimEvent[]; isComplete: boolean };

/** `until` is the time limit of the play. */
export type PlayResult<T> = { world: World; started: T; until: number } & WithWarnings;

export type PlayFunction = <T>(world: World, action: ForecastAction<T>) => Sliced<PlayResult<T> | null>;

export function* playOnce<T>(
  world: World,
  { start, isOver, watch, observe, limits = { ms: LONGEST_MS, work: MAX_WORK } }: ForecastAction<T>,
  isConcerned: ReturnType<typeof concerning>,
  randomSource?: RandomSource,
): Sliced<PlayResult<T> | null> {
  yield;
  const engine = engineOn(lazyCopy(world, isConcerned), wiring, () => lazyEngineParts, randomSource);
  const until = world.now + limits.ms;
  const lastSeq = world.nextSeq + limits.work;
  const started = start(engine);
  if (started === null) return null;
  const { world: copy } = engine;
  yield;
  // Only an event can end an action, so `isOver` is checked only after one.
  for (let seenNextEventId = 0; copy.nextFact === seenNextEventId || !isOver(copy, started);) {
    seenNextEventId = copy.nextFact;
    watch?.(copy, started);
    observe?.(engine, false);
    const at = engine.nextAt();
    if (at === null || at > until || copy.nextSeq > lastSeq) break;
    engine.runUntil(at);
    yield;
  }
  observe?.(engine, true);
  return { world: copy, started, until };
}

export const hasRandomness = ({ timing }: World): boolean => timing.jitter && timing.profile === 'calibrated';

/**
 * Keeps heartbeat draws random. If they were all equal, either no heartbeat would be lost or a run of losses would
 * never end.
 */
const withHeartbeats =
  (play: string, randomSource: RandomSource): RandomSource =>
  (seed, stream, entity, ordinal) =>
    stream === 'heartbeat'
      ? keyedRandom(play, stream, entity, ordinal)
      : randomSource(seed, stream, entity, ordinal);

const medianSource = withHeartbeats('usual', () => 0.5);

/** Plays an action once, with random draws at their median. */
export const playTypical = <T>(
  world: World,
  action: ForecastAction<T>,
  isConcerned = concerning(world, action.clusters),
): Sliced<PlayResult<T> | null> =>
  playOnce(world, action, isConcerned, hasRandomness(world) ? medianSource : undefined);

/** The quantiles one standard deviation below and above the mean of a normal distribution. */
const LOW = 0.158655;
const HIGH = 0.841345;

const isOdd = (bits: number): boolean => {
  let odd = false;
  for (let left = bits; left > 0; left &= left - 1) odd = !odd;
  return odd;
};

/**
 * Returns the random source for one of `runs` plays, a power of two. Each draw is low in half of the plays and high in
 * the others, and any two draws agree in half of them (a Hadamard matrix). The spread of these few outcomes then equals
 * that of all possible ones; with as many random draws it would be off by a fifth.
 */
const balanced = (places: Map<string, number>, runs: number, run: number): RandomSource => {
  return withHeartbeats(`play ${run}`, (_, stream, entity, ordinal) => {
    const draw = `${stream}|${entity}|${ordinal}`;
    const place = places.get(draw) ?? places.size;
    places.set(draw, place);
    const column = (place % (runs - 1)) + 1;
    return isOdd(column & run) ? HIGH : LOW;
  });
};

/** Plays an action, first with typical draws and then with varied ones. Returns null if it is refused. */
export function* plays<T>(
  world: World,
  playFirst: PlayFunction,
  action: ForecastAction<T>,
): Sliced<[PlayResult<T>, ...PlayResult<T>[]] | null> {
  const first = yield* playFirst(world, action);
  if (first === null) return null;
  if (!hasRandomness(world)) return [first];
  const work = first.world.nextSeq - world.nextSeq;
  // More plays of an action that was cut short would cost much and add nothing.
  if (action.limits && work > action.limits.work) return [first];
  const runs = [16, 8, 4].find((count) => count * work <= MAX_WORK) ?? 4;
  const isConcerned = concerning(world, action.clusters);
  const places = new Map<string, number>();
  const all: [PlayResult<T>, ...PlayResult<T>[]] = [first];
  for (let run = 0; run < runs; run += 1) {
    const played = yield* playOnce(world, action, isConcerned, balanced(places, runs, run));
    if (played !== null) all.push(played);
  }
  return all;
}

/** 90 % of a normal distribution lies within this many standard deviations. */
const WITHIN = 1.645;

/**
 * Estimates a range from the durations of the plays, the typical one first. Durations are skewed, so the range extends
 * further upward.
 */
export const estimateOf = ([typical, ...others]: readonly number[]): DurationEstimate => {
  if (others.length === 0) return { ms: typical, leastMs: typical, mostMs: typical };
  const mean = others.reduce((sum, ms) => sum + ms, 0) / others.length;
  const deviation = Math.sqrt(others.reduce((sum, ms) => sum + (ms - mean) * (ms - mean), 0) / others.length);
  const skew = mean === 0 ? 0 : ((WITHIN * WITHIN - 1) / 2) * (deviation / mean);
  return {
    ms: typical,
    leastMs: Math.min(typical, Math.round(mean + deviation * (skew - WITHIN))),
    mostMs: Math.max(typical, Math.round(mean + deviation * (skew + WITHIN))),
  };
};
