/** Converts measured step functions into the rows of a chart or a table. */
import { countBefore } from '../../../lib/binary-search.ts';
import type { Series, SeriesKey } from './measured.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';

/** One line of a chart: the sum of some measured quantities. */
export type SeriesLine = { name: string; keys: readonly SeriesKey[] };
/** An instant and the value of every line at that instant, by line index. */
export type ChartRow = { at: SimMs; values: number[] };

/** More points than a chart has pixels would only slow rendering. */
const MAX_ROWS = 200;

type Steps = Pick<Series, 'at' | 'values'>;

/** Returns the index of the step in effect at an instant; -1 before the first step. */
const stepAt = ({ at }: Steps, instant: SimMs): number => countBefore(at, (it) => it <= instant) - 1;

/** Returns the value in effect at an instant; 0 before the first step. */
export const valueAt = (steps: Steps, instant: SimMs): number => steps.values[stepAt(steps, instant)] ?? 0;

/** Returns the highest value in (from, to], however brief, so that a short peak cannot fall between two points. */
const highest = (steps: Steps, from: SimMs, to: SimMs): number => {
  let peak = valueAt(steps, to);
  for (let i = stepAt(steps, from) + 1; i < steps.at.length && steps.at[i] <= to; i += 1)
    peak = Math.max(peak, steps.values[i]);
  return peak;
};

const stepsOf = (line: SeriesLine, byKey: ReadonlyMap<string, Steps>): Steps => {
  const parts = line.keys.flatMap((key) => byKey.get(key) ?? []);
  if (parts.length === 1) return parts[0];
  const at = [...new Set(parts.flatMap((part) => part.at))].sort((a, b) => a - b);
  return { at, values: at.map((instant) => parts.reduce((sum, part) => sum + valueAt(part, instant), 0)) };
};

/**
 * Returns a row for each change between `from` and `to`, and one at either end. If that is more than `maxRows`, returns
 * one row per time slice with the slice's highest values.
 */
export const chartRows = (
  lines: readonly SeriesLine[],
  series: readonly Series[],
  from: SimMs,
  to: SimMs,
  maxRows = MAX_ROWS,
): ChartRow[] => {
  const byKey = new Map<string, Steps>(series.map((one) => [one.key, one]));
  const steps = lines.map((line) => stepsOf(line, byKey));
  const changes = new Set(steps.flatMap(({ at }) => at.filter((instant) => instant > from && instant < to)));
  const row = (at: SimMs): ChartRow => ({ at, values: steps.map((one) => valueAt(one, at)) });
  if (to <= from) return [row(to)];
  if (changes.size + 2 <= maxRows) return [from, ...[...changes].sort((a, b) => a - b), to].map(row);
  const slice = (to - from) / (maxRows - 1);
  return Array.from({ length: maxRows }, (_, i): ChartRow => {
    const at = Math.min(to, Math.round(from + i * slice));
    if (i === 0) return row(from);
    return { at, values: steps.map((one) => highest(one, Math.round(from + (i - 1) * slice), at)) };
  });
};

/** Returns a table's rows, newest first: `to`, and each earlier multiple of `every`. */
export const tableRows = (
  lines: readonly SeriesLine[],
  series: readonly Series[],
  from: SimMs,
  to: SimMs,
  every: SimMs,
): ChartRow[] => {
  const byKey = new Map<string, Steps>(series.map((one) => [one.key, one]));
  const steps = lines.map((line) => stepsOf(line, byKey));
  const instants = [to];
  for (let at = Math.ceil(to / every) * every - every; at >= from; at -= every) instants.push(at);
  return instants.map((at) => ({ at, values: steps.map((one) => valueAt(one, at)) }));
};
