/**
 * The scale that both bars of Compare share. Time in which neither side has a part is drawn short, so that minutes of
 * outage are visible in a history of days, and every instant still has a place.
 */
import type { SimSpan } from '../../../simulation/domain/services/intervals.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { clamp, sumOf } from '../../../lib/format/numbers.ts';

/** The share of the width for one quiet period, and for all of them. */
const QUIET = { one: 0.025, all: 0.2 };

export type TimeScale = { placeOf: (at: SimMs) => number; instantOf: (place: number) => SimMs };

/** Converts a value between two rising lists of corresponding values. */
const convert = (value: number, from: readonly number[], to: readonly number[]): number => {
  const i = clamp(
    from.findLastIndex((it) => it <= value),
    0,
    from.length - 2,
  );
  return to[i] + (to[i + 1] - to[i]) * clamp((value - from[i]) / (from[i + 1] - from[i] || 1), 0, 1);
};

/** Places run from 0 to 1. */
export const timeScaleOf = (whole: SimSpan, parts: readonly SimSpan[]): TimeScale => {
  const ends = [...new Set([whole, ...parts].flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b);
  if (ends.length === 1) return { placeOf: () => 0, instantOf: () => whole.from };
  const cuts = ends.slice(1).map((to, i) => ({
    ms: to - ends[i],
    isQuiet: !parts.some((part) => part.from < to && part.to > ends[i]),
  }));
  const busyMs = sumOf(cuts, ({ ms, isQuiet }) => (isQuiet ? 0 : ms));
  const quietMs = busyMs * Math.min(QUIET.one, QUIET.all / cuts.filter(({ isQuiet }) => isQuiet).length);
  let width = 0;
  const sums = [
    0,
    ...cuts.map(({ ms, isQuiet }) => (width += isQuiet && busyMs > 0 ? Math.min(ms, quietMs) : ms)),
  ];
  const places = sums.map((sum) => sum / width);
  return {
    placeOf: (at) => convert(at, ends, places),
    instantOf: (place) => Math.round(convert(place, places, ends)),
  };
};
