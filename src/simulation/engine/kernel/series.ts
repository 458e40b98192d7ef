/** Time series of quantities such as host memory, stored as step functions. */
import type { SeriesKey } from '../../protocol/queries.ts';
import { HOUR, type SimMs } from '../../domain/units.ts';
import type { StepFunction, World } from './world.ts';

/** Series are read for only the last hour. `MAX_STEPS` keeps a storm from filling memory within that hour. */
const WINDOW_MS = HOUR;
const MAX_STEPS = 2_000;
/** A series is trimmed every this many steps, and drops at least this many at once, since dropping shifts the rest. */
const TRIM_BATCH_SIZE = 64;

const newest = (steps: StepFunction | undefined): number =>
  steps === undefined ? 0 : steps[steps.length - 1];

/** Returns the current value of a series. */
export const latest = (world: World, key: SeriesKey): number => newest(world.series[key]);

/** Adds `by` to a series from now on. */
export const shift = (world: World, key: SeriesKey, by: number): void => {
  const steps = world.series[key];
  note(world, key, steps, newest(steps) + by);
};

/** Sets the value of a series from now on. */
export const recordSeriesValue = (world: World, key: SeriesKey, value: number): void =>
  note(world, key, world.series[key], value);

const note = (world: World, key: SeriesKey, known: StepFunction | undefined, value: number): void => {
  if (known === undefined) world.series[key] = [world.now, value];
  else noteStep(known, world.now, value);
};

/** Sets the value of a step function from now on. An empty one counts as 0. */
export const noteStep = (steps: StepFunction, now: SimMs, value: number): void => {
  const { length } = steps;
  if ((length === 0 ? 0 : steps[length - 1]) === value) return;
  if (length > 0 && steps[length - 2] === now) {
    steps[length - 1] = value;
    return;
  }
  steps.push(now, value);
  if (length % (2 * TRIM_BATCH_SIZE) === 0) trim(steps, now - WINDOW_MS);
};

/** Drops the steps before the window, but keeps the value at its start. A series that is too long loses a quarter. */
const trim = (steps: StepFunction, from: number): void => {
  let drop = 0;
  while (drop + 2 < steps.length && steps[drop + 2] <= from) drop += 2;
  if (steps.length > 2 * MAX_STEPS) drop = Math.max(drop, 2 * (MAX_STEPS >> 2));
  if (drop >= 2 * TRIM_BATCH_SIZE) steps.splice(0, drop);
};
