/** Restores the branches of a datacenter from the browser's storage or from a file. */
import type { SavedBranch } from '../../protocol/saved.ts';
import { openSaved, type OpenContext } from './open-saved.ts';
import type { OpenedTimeline } from './open-timeline.ts';
import { exactFromHere, snapshotOf, snapshotsUntil, thinned, withSnapshot } from './snapshots.ts';
import type { Position, Timeline, TimelineParts } from './timeline.ts';
import { branchInfo, currentOf, FIRST_TREE, isAt, withBranch, type Branch, type Tree } from './tree.ts';

const MAIN = currentOf(FIRST_TREE);

/**
 * Adapts the stored tree to this build. The checkpoints of another build become snapshots, because they show what
 * really happened. Call this before opening the timeline, which consumes its checkpoint.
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

const endOf = ({ engine, entries }: OpenedTimeline): Position => ({
  at: engine.world.now,
  entries: entries.length,
});

/** Returns the branch with its snapshots and `exactFrom` adjusted to the timeline as it was opened. */
const fitted = (branch: Branch, opened: OpenedTimeline): Branch => {
  const snapshots = opened.notice === null ? snapshotsUntil(branch, endOf(opened)) : [];
  if (opened.exact) return { ...branch, snapshots, exactFrom: null };
  if (snapshots.some((one) => isAt(one, branch.exactFrom))) return { ...branch, snapshots };
  return exactFromHere({ ...branch, snapshots }, snapshotOf(opened.engine.world, opened.entries.length));
};

export const resumedTree = (tree: Tree, opened: OpenedTimeline): Tree =>
  thinned(withBranch(tree, fitted(currentOf(tree), opened)));

const parked = (branch: Branch, opened: OpenedTimeline): Branch => {
  const end = endOf(opened);
  return {
    ...withSnapshot(branch, snapshotOf(opened.engine.world, end.entries)),
    exactFrom: opened.exact ? null : end,
    parked: { end, entries: opened.entries },
  };
};

/**
 * Returns the branches of a file whose current branch is already open, and a notice for each other branch that is
 * inconsistent. Throws if one cannot be opened.
 */
export const treeOfFile = (opening: OpenContext, current: OpenedTimeline, saved?: readonly SavedBranch[]) => {
  const notices: string[] = [];
  if (!saved) return { tree: resumedTree(FIRST_TREE, current), notices };
  const branches = saved.map(({ past, ...info }) => {
    const branch = { ...MAIN, ...branchInfo(info) };
    if (!past) return fitted(branch, current);
    const opened = openSaved(opening, past);
    if (endOf(opened).at !== past.at)
      throw new Error(`The branch ${branch.name} is damaged. Save the datacenter again.`);
    if (opened.notice !== null && opened.notice !== current.notice)
      notices.push(`Branch ${branch.name}: ${opened.notice}`);
    return parked(branch, opened);
  });
  const made = Math.max(...branches.map(({ id }) => Number(id.split('-')[1] ?? 1)));
  return { tree: { branches, made }, notices };
};
