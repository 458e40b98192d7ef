/** Returns measurements as step functions: for one host, for the machines in a state, or summed over all hosts. */
import type { HostId } from '../../domain/ids.ts';
import type { SimMs } from '../../domain/units.ts';
import { ALL_HOSTS, type QueryArgs, type Series } from '../../protocol/queries.ts';
import { throughputOf } from '../hardware/links.ts';
import type { StepFunction, World } from '../kernel/world.ts';

/** A step function: `values[i]` holds from `at[i]` on. */
type Curve = { at: SimMs[]; values: number[] };

/** Returns the steps from `fromMs` to `toMs`, including the step in effect at `fromMs`. */
const between = (steps: StepFunction | undefined, fromMs: SimMs, toMs: SimMs): Curve => {
  if (steps === undefined || steps.length === 0) return { at: [0], values: [0] };
  const curve: Curve = { at: [], values: [] };
  for (let i = 0; i < steps.length && steps[i] <= toMs; i += 2) {
    if (steps[i + 2] <= fromMs) continue;
    curve.at.push(steps[i]);
    curve.values.push(steps[i + 1]);
  }
  return curve;
};

/** Rates are floating-point numbers, so adding and subtracting them returns to exactly 0 only after rounding. */
const rounded = (value: number): number => Math.round(value * 1e6) / 1e6;

/** Adds step functions. */
const sumOf = (parts: readonly Curve[]): Curve => {
  const steps = parts.flatMap(({ at, values }) =>
    at.map((instant, i) => ({ instant, more: values[i] - (i === 0 ? 0 : values[i - 1]) })),
  );
  steps.sort((a, b) => a.instant - b.instant);
  const sum: Curve = { at: [], values: [] };
  let value = 0;
  for (const { instant, more } of steps) {
    value += more;
    if (sum.at.at(-1) !== instant) sum.at.push(instant);
    sum.values[sum.at.length - 1] = rounded(value);
  }
  return sum;
};

/** Thousands of hosts produce more steps than a reader can distinguish. */
const MAX_STEPS = 1_000;

/** Downsamples a curve. Keeps the maximum of each time slice, so that no short peak is lost, and the final value. */
const downsampled = (steps: Curve): Curve => {
  const end = steps.at.length - 1;
  if (end < MAX_STEPS) return steps;
  const [from, to] = [steps.at[0], steps.at[end]];
  const few: Curve = { at: [], values: [] };
  let slice = -1;
  for (let i = 0; i < end; i += 1) {
    const currentSlice = Math.floor((MAX_STEPS * (steps.at[i] - from)) / (to - from));
    const last = few.at.length - 1;
    if (currentSlice === slice) few.values[last] = Math.max(few.values[last], steps.values[i]);
    else {
      few.at.push(steps.at[i]);
      few.values.push(steps.values[i]);
    }
    slice = currentSlice;
  }
  few.at.push(to);
  few.values.push(steps.values[end]);
  return few;
};

const UNITS = { memory: 'MB', save: 'MB/s', restore: 'MB/s', vms: 'VMs' } as const;

/** Returns the series of each key, from the step in effect at `fromMs` up to `toMs`. */
export const measurements = (world: World, { keys, fromMs, toMs }: QueryArgs<'series'>): Series[] => {
  const stepsOf = (what: keyof typeof UNITS, of: string) =>
    between(
      what === 'save' || what === 'restore'
        ? throughputOf(world, of as HostId, what)
        : world.series[`${what}|${of}`],
      fromMs,
      toMs,
    );
  return keys.map((key) => {
    const [what, of] = key.split('|') as [keyof typeof UNITS, string];
    const steps =
      of === ALL_HOSTS
        ? downsampled(sumOf(Object.keys(world.hosts).map((host) => stepsOf(what, host))))
        : stepsOf(what, of);
    return { key, unit: UNITS[what], ...steps };
  });
};
