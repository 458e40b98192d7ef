/** Updates the tree of branches when the user continues from the past, switches to another branch, or undoes an action. */
import { freeBranchName, MAX_BRANCHES } from '../../domain/replay/timeline.ts';
import type { World } from '../../engine/kernel/world.ts';
import { positionOf, type Cursor, type BranchHistory } from './replay.ts';
import { exactFromHere, snapshotOf, snapshotsUntil, withSnapshot } from './snapshots.ts';
import { mayDiffer, withBranch, type Branch, type Tree } from './tree.ts';
import { ofUser } from './undoing.ts';

/** The current branch at its end. */
export type CurrentBranch = BranchHistory & { tree: Tree; world: World };

const parked = ({ branch, entries, end, world }: CurrentBranch): Branch => ({
  ...withSnapshot(branch, snapshotOf(world, end.entries)),
  parked: { end, entries: [...entries] },
});

/** Returns the branch without what happened after the cursor. */
export const cutAt = (branch: Branch, cursor: Cursor): Branch => {
  const here = positionOf(cursor);
  const cut = {
    ...branch,
    forkedAt: Math.min(branch.forkedAt, here.at),
    snapshots: snapshotsUntil(branch, here),
  };
  return mayDiffer(branch, here) ? exactFromHere(cut, snapshotOf(cursor.engine.world, here.entries)) : cut;
};

const added = ({ branches, made }: Tree, branch: Branch): Tree => ({
  branches: [...branches, { ...branch, id: `branch-${made + 1}` }],
  made: made + 1,
});

export const forked = (present: CurrentBranch, from: Cursor, name: string): Tree =>
  added(withBranch(present.tree, parked(present)), {
    ...cutAt(present.branch, from),
    name,
    forkedAt: from.engine.world.now,
  });

export const switched = (present: CurrentBranch, to: Branch): Tree =>
  withBranch(withBranch(present.tree, parked(present)), { ...to, parked: null, isUndone: false });

export const withoutBranch = (tree: Tree, id: string | undefined): Tree => ({
  ...tree,
  branches: tree.branches.filter((one) => one.id !== id),
});

const contains = ({ parked: other }: Branch, { entries, end }: CurrentBranch): boolean =>
  other !== null &&
  other.end.at >= end.at &&
  entries.every(({ entry }, index) => JSON.stringify(entry) === JSON.stringify(other.entries[index]?.entry));

/** Counts the user's actions that only a parked branch has. */
const actionsOnlyIn = ({ parked: other }: Branch, { entries }: CurrentBranch): number => {
  const forkedAt = other!.entries.findIndex(
    ({ entry }, index) => JSON.stringify(entry) !== JSON.stringify(entries[index]?.entry),
  );
  return forkedAt < 0 ? 0 : ofUser(other!.entries.slice(forkedAt)).length;
};

/** Returns the branch of an earlier Undo that already has all that the next one removes. */
export const extendedByUndo = (present: CurrentBranch): Branch | undefined =>
  present.tree.branches.findLast((it) => it.isUndone && contains(it, present));

/** Returns the branch that makes room for an Undo at the limit: the oldest of an earlier Undo with a single action. */
export const replacedByUndo = (present: CurrentBranch): Branch | undefined =>
  present.tree.branches.length < MAX_BRANCHES || extendedByUndo(present)
    ? undefined
    : present.tree.branches.find((it) => it.isUndone && actionsOnlyIn(it, present) <= 1);

/**
 * Cuts the current branch back. The removed part is saved as a single other branch, even if Undo is used several times
 * in a row.
 */
export const undone = (present: CurrentBranch, to: Cursor): Tree => {
  const tree = withBranch(present.tree, cutAt(present.branch, to));
  const forkedAt = to.engine.world.now;
  const earlier = extendedByUndo(present);
  if (earlier) return withBranch(tree, { ...earlier, forkedAt });
  const { branches } = withoutBranch(tree, replacedByUndo(present)?.id);
  return added(
    { ...tree, branches },
    { ...parked(present), name: freeBranchName('Before Undo', branches), forkedAt, isUndone: true },
  );
};
