/**
 * Opens a stored or saved datacenter. This code is loaded only when there is one, so a first visit does not wait for
 * it.
 */
import type { Scenario } from '../domain/scenario.ts';
import { WORLD_VERSION } from '../engine/kernel/world.ts';
import { shownSum } from '../engine/kernel/shown-sum.ts';
import type { Saved } from '../protocol/saved.ts';
import { openTimeline } from '../runs/timeline/open-timeline.ts';
import { inherited, resumedTree, treeOfFile } from '../runs/timeline/open-tree.ts';
import { timelineOf } from '../runs/timeline/saved.ts';
import type { Position } from '../runs/timeline/timeline.ts';
import { currentOf } from '../runs/timeline/tree.ts';
import type { EngineParts } from './environment.ts';
import type { Resumed, Running } from './begin.ts';
import type { Stored } from './journal.ts';

const OTHER_RESULT =
  'This version of Failover Lab produces a different result than the version that saved the datacenter.';

/** Opens a datacenter that was saved to a file. */
export const reopened = (
  parts: EngineParts,
  scenario: Scenario,
  past: Saved,
  build: string,
  run: number,
): Running => {
  const { timeline, to } = timelineOf(past, scenario, run);
  const opened = openTimeline(parts, timeline, to, build);
  const { engine, entries, exact, notice } = opened;
  const record = { version: WORLD_VERSION, build, run, scenario, exact };
  // A reproduction of an error ends where nobody saw anything.
  const isSame = past.shown === '' || shownSum(engine.world) === past.shown;
  return {
    kind: 'running',
    record,
    tree: treeOfFile(parts, record, opened, past.branches),
    engine,
    entries: timeline.entries.slice(0, entries),
    notice: notice ?? (isSame ? null : OTHER_RESULT),
  };
};

/** Returns the latest position that the stored data prove, even if some entries before it are missing. */
const presentOf = ({ mark, entries, checkpoints, tree }: Stored): Position => {
  const snapshot = tree && currentOf(tree).snapshots.at(-1);
  const last = entries.at(-1);
  return {
    entries: Math.max(mark?.entries ?? 0, last ? last.index + 1 : 0, checkpoints[0]?.entries ?? 0),
    at: Math.max(mark?.at ?? 0, last?.entry.at ?? 0, checkpoints[0]?.state.now ?? 0, snapshot?.at ?? 0),
  };
};

/**
 * Opens the datacenter that is stored in the browser. `build` is the current build. Throws if even the start of the
 * datacenter cannot be created.
 */
export const resume = async (parts: EngineParts, stored: Stored, build: string): Promise<Resumed> => {
  // What was stored may need orders to be given again: nothing is done before they can be.
  await parts.ready();
  const tree = inherited(parts, stored, build);
  const opened = openTimeline(parts, stored, presentOf(stored), build);
  return {
    kind: 'running',
    record: { ...stored.record, version: WORLD_VERSION, build, exact: opened.exact },
    engine: opened.engine,
    tree: resumedTree(tree, opened),
    entries: stored.entries.filter(({ index }) => index < opened.entries),
    notice: opened.notice,
    isChanged: opened.notice !== null || stored.record.build !== build,
  };
};
