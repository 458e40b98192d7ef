/** The recent past for strips and charts: one time axis, the downtime on it, and the failures behind that. */
import { clamp } from '../../../lib/format/numbers.ts';
import type { Outage } from '../records/virtual-machines.ts';
import { HOUR, MINUTE, type SimMs } from '../units.ts';

export type TimeAxis = { from: SimMs; to: SimMs };

const SHORTEST_MS = 5 * MINUTE;

/**
 * Returns an axis that covers the time since the start, but at least five minutes and at most an hour. It ends now, so
 * it can begin before the start.
 */
export const axisAt = (now: SimMs): TimeAxis => ({ from: now - clamp(now, SHORTEST_MS, HOUR), to: now });

/** Where an instant is on the axis, from 0 to 100. */
export const percentOn = ({ from, to }: TimeAxis, at: SimMs): number =>
  clamp((100 * (at - from)) / (to - from || 1), 0, 100);

/** The worst last, so that it is drawn on top. Only a service can be `degraded`. */
export const DOWN_KINDS = ['degraded', 'planned', 'failure'] as const;

/** `to` is null while it lasts. */
export type DownSpan = { from: SimMs; to: SimMs | null; kind: (typeof DOWN_KINDS)[number] };

export const downSpanOf = ({ from, to, planned }: Outage): DownSpan => ({
  from,
  to,
  kind: planned ? 'planned' : 'failure',
});

export const isOnAxis = ({ to }: Pick<DownSpan, 'to'>, axis: TimeAxis): boolean =>
  to === null || to > axis.from;

/** Joins the spans of one kind that overlap or touch. */
export const joinedSpans = (spans: readonly DownSpan[], gapMs = 0): DownSpan[] =>
  DOWN_KINDS.flatMap((kind) => {
    const joined: DownSpan[] = [];
    for (const { from, to } of spans.filter((one) => one.kind === kind).sort((a, b) => a.from - b.from)) {
      const last = joined.at(-1);
      if (!last || from > (last.to ?? Infinity) + gapMs) joined.push({ from, to, kind });
      else last.to = last.to === null || to === null ? null : Math.max(last.to, to);
    }
    return joined;
  });

/** A fault, or another event that began unplanned `outages`. `cause` is a sentence without a period. */
export type RecentFailure = { at: SimMs; cause: string; outages: number };

/** `downtime`: when at least one of the virtual machines was unavailable. */
export type RecentFailures = { failures: RecentFailure[]; downtime: DownSpan[] };

/** `of` is the id of a virtual machine, or the name of a service. */
export type RecentDowntime = { of: string; spans: DownSpan[] };
