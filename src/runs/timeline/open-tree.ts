/** The branches of a datacenter that is opened, from the browser's storage or from a file. */
import type { Saved, SavedBranch } from '../../protocol/saved.ts';
import { openTimeline, type Opened } from './open-timeline.ts';
import { positionOf } from './replay.ts';
import { timelineOf } from './saved.ts';
import { exactFromHere, snapshotOf, snapshotsUntil, thinned, withSnapshot } from './snapshots.ts';
import type { RunRecord, Timeline, TimelineParts } from './timeline.ts';
import { branchInfo, currentOf, FIRST_TREE, isAt, withBranch, type Branch, type Tree } from './tree.ts';

const MAIN = currentOf(FIRST_TREE);

/**
 * Returns the stored tree as this build must see it. The checkpoints of another build become snapshots, because they show
 * what really happened. To be called before the timeline is opened, which uses up its checkpoint.
 */
export const inherited = (parts: TimelineParts, stored: Timeline & { tree?: Tree }, build: string): Tree => {
  const { record, checkpoints, tree = FIRST_TREE } = stored;
  if (record.build === build) return tree;
  const snapshots = checkpoints.flatMap(({ state, entries }) => {
    try {
      return snapshotOf(parts.reopenEngine(structuredClone(state), record.scenario).world, entries);
    } catch {
      return [];
    }
  });
  const branches = tree.branches.map((branch) =>
    branch.parked
      ? { ...branch, exactFrom: branch.parked.end }
      : { ...snapshots.reduce(withSnapshot, branch), exactFrom: null },
  );
  return { ...tree, branches };
};

/** Returns the branch without anything that contradicts how it was opened. */
const fitted = (branch: Branch, opened: Opened): Branch => {
  const snapshots = opened.notice === null ? snapshotsUntil(branch, positionOf(opened)) : [];
  if (opened.exact) return { ...branch, snapshots, exactFrom: null };
  if (snapshots.some((one) => isAt(one, branch.exactFrom))) return { ...branch, snapshots };
  return exactFromHere({ ...branch, snapshots }, snapshotOf(opened.engine.world, opened.entries));
};

export const resumedTree = (tree: Tree, opened: Opened): Tree =>
  thinned(withBranch(tree, fitted(currentOf(tree), opened)));

const parkedFrom = (
  parts: TimelineParts,
  { scenario, run, build }: RunRecord,
  branch: Branch,
  past: Saved,
): Branch => {
  const { timeline, to } = timelineOf(past, scenario, run);
  const opened = openTimeline(parts, timeline, to, build);
  const end = positionOf(opened);
  if (!isAt(end, to)) throw new Error(`The branch ${branch.name} is damaged. Save the datacenter again.`);
  return {
    ...withSnapshot(branch, snapshotOf(opened.engine.world, end.entries)),
    exactFrom: opened.exact ? null : end,
    parked: { end, entries: timeline.entries },
  };
};

/** Returns the branches of a file whose current branch was opened. Throws if one of them cannot be opened. */
export const treeOfFile = (
  parts: TimelineParts,
  record: RunRecord,
  opened: Opened,
  saved?: readonly SavedBranch[],
): Tree => {
  if (!saved) return resumedTree(FIRST_TREE, opened);
  const branches = saved.map(({ past, ...info }) => {
    const branch = { ...MAIN, ...branchInfo(info) };
    return past ? parkedFrom(parts, record, branch, past) : fitted(branch, opened);
  });
  return { branches, made: Math.max(...branches.map(({ id }) => Number(id.split('-')[1] ?? 1))) };
};
