/** The period that the strip shows, and the conversion between times and positions. */
import { timeText } from '../../../simulation/domain/text/clock-text.ts';
import { timeOfDay } from '../../../simulation/domain/clusters/failback.ts';
import type { DownInterval } from '../../../simulation/domain/replay/timeline.ts';
import { DAY, HOUR, type SimMs } from '../../../simulation/domain/units.ts';
import { dateText, momentText } from '../../store/clock.ts';
import { clamp } from '../../../lib/format/numbers.ts';

export type Period = { from: SimMs; to: SimMs };
/** A period mapped onto `width` pixels. */
export type TimeScale = Period & { width: number };
/** Null shows the whole history. With `follows`, the period ends where the history ends, and moves with it. */
export type Zoom = { span: SimMs; from: SimMs; follows: boolean } | null;

const SHORTEST_MS = 10_000;

export const xOf = ({ from, to, width }: TimeScale, at: SimMs): number =>
  clamp((at - from) / (to - from), 0, 1) * width;

export const timeAt = ({ from, to, width }: TimeScale, x: number): SimMs =>
  Math.round(from + clamp(x / width, 0, 1) * (to - from));

export const periodOf = (zoom: Zoom, end: SimMs): Period => {
  if (zoom === null || zoom.span >= end) return { from: 0, to: Math.max(end, 1) };
  const from = Math.min(zoom.follows ? end : zoom.from, end - zoom.span);
  return { from, to: from + zoom.span };
};

/** Returns a zoom of about `wanted` milliseconds in which `at` is at `fraction` of the width. */
export const zoomAround = (
  { at, fraction }: { at: SimMs; fraction: number },
  wanted: SimMs,
  end: SimMs,
): Zoom => {
  const span = Math.max(SHORTEST_MS, Math.round(wanted));
  if (span >= end) return null;
  const from = clamp(Math.round(at - fraction * span), 0, end - span);
  return { span, from, follows: from + span === end };
};

/** Returns the outage at `x`, with adjacent intervals merged, if it is too narrow to drag through. */
export const narrowOutageAt = (
  scale: TimeScale,
  intervals: readonly DownInterval[],
  x: number,
): Period | undefined => {
  const outages: Period[] = [];
  for (const { from, to } of intervals) {
    const last = outages.at(-1);
    if (last?.to === from) last.to = to;
    else outages.push({ from, to });
  }
  const away = ({ from, to }: Period) => Math.abs(xOf(scale, (from + to) / 2) - x);
  return outages
    .filter((one) => xOf(scale, one.to) - xOf(scale, one.from) < 8 && away(one) < 6)
    .sort((a, b) => away(a) - away(b))[0];
};

const STEPS = [
  ...[1, 2, 5, 10, 30, 60, 120, 300, 600, 1_800].map((seconds) => seconds * 1_000),
  ...[1, 3, 6, 12].map((hours) => hours * HOUR),
  ...[1, 2, 7, 14, 30, 90, 180].map((days) => days * DAY),
];
const YEAR = 365 * DAY;

/** Returns the shortest round duration that is at least this long. */
export const roundStep = (min: SimMs): SimMs =>
  STEPS.find((step) => step >= min) ?? Math.ceil(min / YEAR) * YEAR;

export type TimeLabel = { at: SimMs; text: string };

/** Returns round times of the datacenter's clock, with dates in a long period. */
export const ticksOf = ({ from, to, width }: TimeScale, startsAt: string): TimeLabel[] => {
  const step = roundStep(((to - from) * 120) / Math.max(width, 1));
  const offset = timeOfDay(startsAt);
  const textOf = (at: SimMs) => {
    if (step >= DAY) return dateText(startsAt, at);
    return step >= HOUR ? momentText(startsAt, at, 0).slice(0, -3) : timeText(startsAt, at);
  };
  const ticks: TimeLabel[] = [];
  for (let at = Math.ceil((from + offset) / step) * step - offset; at <= to; at += step)
    ticks.push({ at, text: textOf(at) });
  return ticks;
};

/** A width estimate that covers the widest font, so that nothing has to be measured while the strip moves. */
const widthOf = (text: string): number =>
  8 + text.length * 6.6 + text.replaceAll(/[^A-Z\d]/g, '').length * 2.4;

/** Returns the labels that fit, each to the right of its time. Earlier labels in the list have priority. */
export const placedLabels = (
  scale: TimeScale,
  labels: readonly TimeLabel[],
): (TimeLabel & { x: number })[] => {
  const shown: (TimeLabel & { x: number; right: number })[] = [];
  for (const label of labels) {
    const x = xOf(scale, label.at);
    const right = x + widthOf(label.text);
    if (
      label.at >= scale.from &&
      right <= scale.width &&
      shown.every((other) => right <= other.x || x >= other.right)
    )
      shown.push({ ...label, x, right });
  }
  return shown;
};
