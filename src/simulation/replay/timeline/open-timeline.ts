/** Opens a stored datacenter as it was left, or as close to that as the stored data allow. */
import { timeText } from '../../domain/text/clock-text.ts';
import { counted } from '../../domain/text/listed.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { Engine } from '../../engine/wiring/core.ts';
import { bestReached, fromCheckpoints, fromTheStart, type Reached } from './engine-at.ts';
import type { Position, StoredEntry, Timeline, TimelineParts } from './timeline.ts';

export type OpenedTimeline = {
  engine: Engine;
  /** The actions that are part of this datacenter, numbered without gaps. */
  entries: StoredEntry[];
  /** Whether the whole run can still be replayed exactly from its start. */
  exact: boolean;
  /** A message for the user; null if everything is as it was left. */
  notice: string | null;
};

export const DAMAGED = 'A part of the stored datacenter was damaged.';
export const REPEATED =
  'The stored state could not be read. The simulation was run again from the beginning, so details may differ.';

const lossText = ({ record }: Timeline, { engine, entries }: Reached, to: Position): string => {
  const lost = to.entries - entries;
  const from = timeText(record.scenario.startsAt, engine.world.now);
  return `${DAMAGED} The datacenter continues from ${from}; ${counted(lost, 'action')} after that ${lost === 1 ? 'was' : 'were'} lost.`;
};

const gapText = (missing: number): string =>
  `${DAMAGED} The present state is complete, but ${counted(missing, 'action')} ${missing === 1 ? 'is' : 'are'} missing from its history.`;

/**
 * Returns the entries that the engine has executed, renumbered. With a gap at the end, the next action would get a
 * number that a checkpoint already covers, and a reload would skip it.
 */
const entriesUntil = ({ entries }: Timeline, reached: Reached): StoredEntry[] =>
  entries.filter(({ index }) => index < reached.entries).map((one, index) => ({ ...one, index }));

const fromStored = (
  parts: TimelineParts,
  timeline: Timeline,
  to: Position,
  isSameBuild: boolean,
): OpenedTimeline | null => {
  const { record, checkpoints } = timeline;
  const starts = fromCheckpoints(parts, timeline, to);
  // Under another build's rules the past may turn out differently, so only the stored state counts.
  if (record.exact && (isSameBuild || checkpoints.length === 0)) starts.push(fromTheStart(parts, timeline));
  const reached = bestReached(starts, timeline.entries, to);
  if (reached === null) return null;
  const entries = entriesUntil(timeline, reached);
  const missing = reached.entries - entries.length;
  const opened = { engine: reached.engine, entries, exact: record.exact && isSameBuild && missing === 0 };
  if (!reached.isThere) return { ...opened, notice: lossText(timeline, reached, to) };
  if (missing > 0) return { ...opened, notice: gapText(missing) };
  return { ...opened, notice: reached.skipped > 0 ? `${DAMAGED} Nothing was lost.` : null };
};

/** The fallback if no checkpoint can be read: replays as much of the run as remains, under this version's rules. */
const repeated = (parts: TimelineParts, timeline: Timeline, to: Position): OpenedTimeline | null => {
  const reached = bestReached([fromTheStart(parts, timeline)], timeline.entries, to);
  if (reached === null || (!reached.isThere && reached.entries === 0)) return null;
  const notice = reached.isThere ? REPEATED : lossText(timeline, reached, to);
  return { engine: reached.engine, entries: entriesUntil(timeline, reached), exact: true, notice };
};

export const startedAgain = (parts: TimelineParts, scenario: Scenario): OpenedTimeline => ({
  engine: parts.createEngine(scenario),
  entries: [],
  exact: true,
  notice: 'The stored state could not be read, so the datacenter was restarted from the beginning.',
});

/**
 * Opens the timeline at a position. `build` is the current build. Throws if even the start of the datacenter cannot be
 * created.
 */
export const openTimeline = (
  parts: TimelineParts,
  timeline: Timeline,
  to: Position,
  build: string,
): OpenedTimeline =>
  fromStored(parts, timeline, to, timeline.record.build === build) ??
  repeated(parts, timeline, to) ??
  startedAgain(parts, timeline.record.scenario);
