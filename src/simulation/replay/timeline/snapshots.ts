/** Takes the snapshots that make a jump in time quick, and thins them out so that they stay within a budget. */
import { hashText } from '../../engine/kernel/random.ts';
import type { World } from '../../engine/kernel/world.ts';
import { storedForm } from '../../engine/stored/form.ts';
import type { Position } from './timeline.ts';
import { isAt, isAtOrBefore, type Branch, type Snapshot, type Tree } from './tree.ts';

const BUDGET = { bytes: 32_000_000, count: 64 };
/**
 * At this many snapshot bytes per queue entry, replaying the entries takes less than half as long as reading the
 * snapshot.
 */
const BYTES_PER_WORK = 2_000;

/** Estimates the size of a snapshot before compression. */
const bytesOf = ({ nextId, history, nextFact, outages }: World): number =>
  (nextId.vm ?? 1) * 4_000 + (history.older.length + nextFact - history.from + outages.past.length) * 130;

export const snapshotOf = (world: World, entries: number): Snapshot => {
  const text = JSON.stringify(storedForm(world));
  return {
    key: `${world.now}-${entries}-${hashText(text)}`,
    at: world.now,
    entries,
    work: world.nextSeq,
    text,
  };
};

export const snapshotsUntil = ({ snapshots }: Branch, to: Position): Snapshot[] =>
  snapshots.filter((one) => isAtOrBefore(one, to));

/** Whether a snapshot of this world would save time, without stalling the simulation for long. */
export const isWorthKeeping = (branch: Branch, world: World, entries: number): boolean => {
  const last = snapshotsUntil(branch, { at: world.now, entries }).at(-1);
  const bytes = bytesOf(world);
  return bytes <= BUDGET.bytes / 2 && world.nextSeq - (last?.work ?? 0) > bytes / BYTES_PER_WORK;
};

export const withSnapshot = (branch: Branch, snapshot: Snapshot): Branch => ({
  ...branch,
  snapshots: [...branch.snapshots.filter((one) => !isAt(one, snapshot)), snapshot].sort(
    (a, b) => a.at - b.at || a.entries - b.entries,
  ),
});

/**
 * Marks all history before a state as not repeatable. The state is saved as a snapshot, because a replay may not lead
 * to it.
 */
export const exactFromHere = (branch: Branch, here: Snapshot): Branch => ({
  ...withSnapshot(branch, here),
  exactFrom: { at: here.at, entries: here.entries },
});

/** Rates a snapshot by the gap that dropping it would leave. Older gaps count less. */
const worthOf = ({ snapshots, exactFrom, parked }: Branch, index: number): number => {
  const snapshot = snapshots[index];
  if (isAt(snapshot, exactFrom) || isAt(snapshot, parked?.end)) return Infinity;
  const gap = (snapshots[index + 1] ?? snapshot).work - (snapshots[index - 1]?.work ?? 0);
  return gap / Math.sqrt(1 + Math.abs(snapshots.at(-1)!.work - snapshot.work));
};

/**
 * Drops the least valuable snapshots until the rest fit the budget. Those that a branch depends on stay, and do not
 * count.
 */
export const thinned = (tree: Tree, budget = BUDGET): Tree => {
  const all = new Map<string, { key: string; bytes: number; worth: number }>();
  for (const branch of tree.branches)
    for (const [index, { key, text }] of branch.snapshots.entries())
      all.set(key, {
        key,
        bytes: text.length,
        worth: Math.max(worthOf(branch, index), all.get(key)?.worth ?? 0),
      });
  const spare = [...all.values()].filter(({ worth }) => worth < Infinity);
  if (spare.length <= budget.count && spare.reduce((sum, { bytes }) => sum + bytes, 0) <= budget.bytes)
    return tree;
  const lowest = spare.reduce((a, b) => (b.worth < a.worth ? b : a));
  const branches = tree.branches.map((branch) => ({
    ...branch,
    snapshots: branch.snapshots.filter(({ key }) => key !== lowest.key),
  }));
  return thinned({ ...tree, branches }, budget);
};
