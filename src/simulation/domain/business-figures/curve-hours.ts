/** Exact integrals of the daily curves, so that an amount does not depend on how often it is asked for. */
import { calendarAt, CURVES, multiplierAt, type CurveKey } from '../load/curves.ts';
import { DAY, HOUR, type SimMs } from '../units.ts';

const WEEK = 7 * DAY;
/** A curve is a straight line within each half hour. */
const STEP = HOUR / 2;

export type WeeklyCurve = {
  /** Returns the multiple of a weekday's average at a time from `localMs`. */
  at: (local: SimMs) => number;
  /** Returns the integral of `at` between two such times, in hours. */
  hours: (from: SimMs, to: SimMs) => number;
  average: number;
};

export const weeklyCurve = (key: CurveKey): WeeklyCurve => {
  const at = (local: SimMs): number => {
    const { time, isWeekend } = calendarAt(local);
    return multiplierAt(key, time) * (isWeekend ? CURVES[key].weekend : 1);
  };
  const straight = (from: SimMs, ms: SimMs): number => (at(from + ms / 2) * ms) / HOUR;
  const sums = [0];
  for (let from = 0; from < WEEK; from += STEP) sums.push(sums.at(-1)! + straight(from, STEP));
  const week = sums.at(-1)!;
  const since = (ms: SimMs): number => {
    const weeks = Math.floor(ms / WEEK);
    const rest = ms - weeks * WEEK;
    const step = Math.floor(rest / STEP);
    return weeks * week + sums[step] + straight(step * STEP, rest - step * STEP);
  };
  const hours = (from: SimMs, to: SimMs): number => {
    const start = Math.floor(from / WEEK) * WEEK;
    return since(to - start) - since(from - start);
  };
  return { at, hours, average: week / (WEEK / HOUR) };
};
