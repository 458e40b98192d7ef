/** The time axis of a runbook. It is linear, except that a wait of days is drawn short and broken. */
import { sum } from '../../../lib/format/numbers.ts';
import { DAY, type SimMs } from '../../../simulation/domain/units.ts';

type Span = { fromMs: SimMs; toMs: SimMs };

/** Places are fractions of the width. */
export type RunbookAxis = {
  placeOf: (ms: SimMs) => number;
  /** The middle of each broken wait. */
  breaks: number[];
  /** The start, the end, and those ends of steps between them whose labels have room. */
  ticks: SimMs[];
};

/** The width of one broken wait, and the most that all of them take together. */
const BROKEN = { each: 0.2, all: 0.5 };
/** The width of a label. */
const TICK_ROOM = 0.24;

export const axisOf = (steps: readonly Span[]): RunbookAxis => {
  const edges = [...new Set([0, ...steps.flatMap(({ fromMs, toMs }) => [fromMs, toMs])])].sort(
    (a, b) => a - b,
  );
  const gaps = edges.slice(1).map((edge, i) => edge - edges[i]);
  const shortMs = sum(gaps.filter((ms) => ms < DAY));
  const isBroken = gaps.map((ms) => shortMs > 0 && ms >= DAY && ms > 2 * shortMs);
  const count = isBroken.filter(Boolean).length;
  const brokenWidth = Math.min(BROKEN.each, BROKEN.all / count);
  const linearMs = sum(gaps.filter((_, i) => !isBroken[i]));
  const widths = gaps.map((ms, i) =>
    isBroken[i] ? brokenWidth : ((1 - count * brokenWidth) * ms) / linearMs,
  );
  const places = edges.map((_, i) => sum(widths.slice(0, i)));
  const placeOf = (ms: SimMs): number => {
    const i = Math.max(
      0,
      edges.findLastIndex((edge) => edge <= ms),
    );
    return i < gaps.length ? places[i] + (widths[i] * (ms - edges[i])) / gaps[i] : places[i];
  };
  const ticks = [0];
  for (const edge of edges.slice(1))
    if (
      edge === edges.at(-1) ||
      (placeOf(edge) - placeOf(ticks.at(-1)!) >= TICK_ROOM && placeOf(edge) <= 1 - 1.3 * TICK_ROOM)
    )
      ticks.push(edge);
  return { placeOf, ticks, breaks: widths.flatMap((width, i) => (isBroken[i] ? places[i] + width / 2 : [])) };
};
