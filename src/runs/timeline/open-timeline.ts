/** Opens a stored datacenter as it was left, or as close to that as the stored data allow. */
import { timeText } from '../../domain/clock-text.ts';
import type { SimMs } from '../../domain/units.ts';
import type { Engine } from '../../engine/core.ts';
import { best, fromCheckpoints, fromTheStart } from './engine-at.ts';
import type { Position, StoredEntry, Timeline, TimelineParts } from './timeline.ts';

export type Opened = {
  engine: Engine;
  /** Number of stored entries that are part of this datacenter. */
  entries: number;
  /** Whether the whole run can still be repeated exactly from its start. */
  exact: boolean;
  /** A message for the user; null if everything is as it was left. */
  notice: string | null;
};

const DAMAGED = 'A part of the stored datacenter was damaged.';

const actions = (count: number): string => (count === 1 ? '1 action' : `${count} actions`);

const lossText = ({ record }: Timeline, now: SimMs, lost: number): string =>
  `${DAMAGED} The datacenter continues from ${timeText(record.scenario.startsAt, now)}; ${actions(lost)} after that ${lost === 1 ? 'was' : 'were'} lost.`;

/** Whether the first `count` entries are complete. */
const areWhole = (entries: readonly StoredEntry[], count: number): boolean =>
  entries.length >= count && entries.slice(0, count).every(({ index }, place) => index === place);

const fromStored = (
  parts: TimelineParts,
  timeline: Timeline,
  to: Position,
  isSameBuild: boolean,
): Opened | null => {
  const { record, checkpoints } = timeline;
  const starts = fromCheckpoints(parts, timeline, to);
  // By the rules of another build the past may come out differently: the present is what was stored of it.
  if (record.exact && (isSameBuild || checkpoints.length === 0)) starts.push(fromTheStart(parts, timeline));
  const reached = best(starts, timeline.entries, to);
  if (reached === null) return null;
  const { engine, entries, isThere, skipped } = reached;
  const exact = record.exact && isSameBuild && areWhole(timeline.entries, entries);
  if (!isThere)
    return { engine, entries, exact, notice: lossText(timeline, engine.world.now, to.entries - entries) };
  return { engine, entries, exact, notice: skipped > 0 ? `${DAMAGED} Nothing was lost.` : null };
};

/** Used if no checkpoint can be read: repeats the whole run with the rules of this version. */
const repeated = (parts: TimelineParts, timeline: Timeline, to: Position): Opened | null => {
  if (!timeline.record.exact) return null;
  const reached = best([fromTheStart(parts, timeline)], timeline.entries, to);
  if (reached === null || !reached.isThere) return null;
  const notice =
    'The stored state could not be read. The simulation was run again from the beginning, so details may differ.';
  return { engine: reached.engine, entries: reached.entries, exact: true, notice };
};

const startedAgain = (parts: TimelineParts, { record }: Timeline): Opened => ({
  engine: parts.createEngine(record.scenario),
  entries: 0,
  exact: true,
  notice: 'The stored state could not be read, so the datacenter was restarted from the beginning.',
});

/**
 * Opens the timeline at a position. `build` is the current build. Throws if even the start of the datacenter cannot be
 * created.
 */
export const openTimeline = (parts: TimelineParts, timeline: Timeline, to: Position, build: string): Opened =>
  fromStored(parts, timeline, to, timeline.record.build === build) ??
  repeated(parts, timeline, to) ??
  startedAgain(parts, timeline);
