/**
 * Finds the state just before an internal error. The failed engine may be half updated, and invariants are checked only
 * periodically, so the history is replayed on new engines until one is sound.
 */
import { SECOND } from '../../domain/units.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { BeforeError } from '../../protocol/messages.ts';
import { cutAt } from '../../replay/timeline/branching.ts';
import { cursorBefore, replaying, type Cursor, type BranchHistory } from '../../replay/timeline/replay.ts';
import type { Position, StoredEntry } from '../../replay/timeline/timeline.ts';
import { currentOf, withBranch } from '../../replay/timeline/tree.ts';
import { ofUser } from '../../replay/timeline/undoing.ts';
import type { Running } from './begin.ts';
import { drills } from './drills.ts';
import type { Datacenter } from './datacenter.ts';
import type { Clock, EngineParts } from '../environment.ts';
import { inSlices } from '../query.ts';
import { runWithin } from '../playback/run-within.ts';

type Tools = { parts: EngineParts; clock: Clock };
type Probe = (to: Position) => Promise<Cursor | null>;

/** Time and entry count only grow along a history, so their sum identifies each position. */
const positionOfSum = ({ entries }: BranchHistory, sum: number): Position => {
  const last = entries.findLast(({ entry, index }) => entry.at + index < sum);
  const count = last ? last.index + 1 : 0;
  return { at: sum - count, entries: count };
};

/** Returns a probe that replays to a position. It gives null if the replay throws or `isWell` rejects the result. */
const probing =
  ({ parts, clock }: Tools, line: BranchHistory, isWell: (world: World) => boolean): Probe =>
  async (to) => {
    function* play(cursor: Cursor) {
      const engine = replaying(cursor, line.entries, () => to);
      while (!runWithin(engine, to.at, () => true)) yield;
      engine.takeChanges();
    }
    try {
      const cursor = (await cursorBefore(parts, line, to)) ?? {
        engine: await inSlices(clock, parts.createInSlices(line.scenario)),
        entries: 0,
      };
      await inSlices(clock, play(cursor));
      return isWell(cursor.engine.world) ? cursor : null;
    } catch {
      return null;
    }
  };

/**
 * Goes back in growing steps until the probe succeeds, and then halves the gap until it is a single action, or at
 * most a second without one. Each probe is a replay, and most errors are noticed at once, so the search begins at the end.
 */
const lastPassingCursor = async (line: BranchHistory, probe: Probe): Promise<Cursor | null> => {
  const at = (sum: number) => positionOfSum(line, sum);
  let good = line.end.at + line.end.entries;
  let bad = good;
  let found = await probe(line.end);
  for (let step = 1; found === null; step = Math.max(SECOND, step * 8)) {
    if (good === 0) return null;
    [bad, good] = [good, Math.max(0, good - step)];
    found = await probe(at(good));
  }
  while (bad - good > (at(bad).entries === at(good).entries ? SECOND : 1)) {
    const middle = Math.floor((good + bad) / 2);
    const cursor = await probe(at(middle));
    if (cursor) [good, found] = [middle, cursor];
    else bad = middle;
  }
  return found;
};

/** Returns the datacenter at its last sound position until `end`, or null if not even its start can be played. */
export const rewound = async (
  tools: Tools,
  { record, entries, tree }: Datacenter,
  end: Position,
): Promise<Running | null> => {
  const { parts } = tools;
  await parts.ready(record.scenario);
  const line = { scenario: record.scenario, branch: currentOf(tree), entries, end };
  const isSound = (world: World) => {
    // Every frame needs the diagnosis, so a state for which it throws cannot be shown.
    parts.createDiagnoser()(world, null);
    return parts.checkInvariants(world).length === 0;
  };
  const cursor =
    (await lastPassingCursor(line, probing(tools, line, isSound))) ??
    // If no state was ever sound, going back would lose the user's work and fix nothing.
    (await lastPassingCursor(
      line,
      probing(tools, line, () => true),
    ));
  if (!cursor) return null;
  const { engine } = cursor;
  const branch = cutAt(line.branch, cursor);
  const exercise = drills?.takenBack(record.exercise, engine.world.now);
  return {
    kind: 'running',
    record: { ...record, planned: [], exact: branch.exactFrom === null, ...(exercise && { exercise }) },
    engine,
    entries: entries.filter(({ index }) => index < cursor.entries),
    tree: withBranch(tree, branch),
    notice: null,
  };
};

/**
 * Describes the rewound datacenter for the windows. A drill has no Undo, and the count of lost actions would include
 * its hidden ones.
 */
export const beforeError = ({ engine, entries, record }: Running, lost: StoredEntry[]): BeforeError => {
  const isDrill = record.exercise?.kind === 'drill';
  const { length } = isDrill ? [] : ofUser(lost);
  return { at: engine.world.now, lost: length, canUndo: !isDrill && length + ofUser(entries).length > 0 };
};
