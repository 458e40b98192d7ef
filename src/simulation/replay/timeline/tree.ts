/**
 * The branches of a datacenter. One is current: it runs, and its actions are in the journal. The others are parked at
 * their end. Each has its whole history, so deleting one never affects another. A tree is immutable.
 */
import type { BranchInfo } from '../../domain/replay/timeline.ts';
import type { Position, StoredEntry } from './timeline.ts';

/** A state from which the past is replayed. Branches share those from before their fork. */
export type Snapshot = Position & {
  key: string;
  /**
   * The number of entries that the engine had queued by then. The cost of a replay grows with this, not with simulated
   * time.
   */
  work: number;
  /**
   * The stored form as JSON, possibly compressed. As text, it has a known size, is smaller than objects, and cannot be
   * changed by an engine.
   */
  text: string;
};

export type Branch = BranchInfo & {
  /** Oldest first. */
  snapshots: readonly Snapshot[];
  /** Before this position, another build wrote the history or a part of it was lost; null if all of it is exact. */
  exactFrom: Position | null;
  /** null for the current branch. */
  parked: { end: Position; entries: readonly StoredEntry[] } | null;
  /** Whether the branch holds actions that Undo removed. At the limit of branches, a later Undo may replace it. */
  isUndone: boolean;
};

/** `made`: the number of the newest branch, so that the id of a deleted one is not used again. */
export type Tree = { branches: readonly Branch[]; made: number };

export const FIRST_TREE: Tree = {
  branches: [
    { id: 'main', name: 'Main', forkedAt: 0, snapshots: [], exactFrom: null, parked: null, isUndone: false },
  ],
  made: 1,
};

export const currentOf = ({ branches }: Tree): Branch => branches.find(({ parked }) => parked === null)!;

export const branchInfo = ({ id, name, forkedAt }: BranchInfo): BranchInfo => ({ id, name, forkedAt });

export const withBranch = (tree: Tree, branch: Branch): Tree => ({
  ...tree,
  branches: tree.branches.map((one) => (one.id === branch.id ? branch : one)),
});

export const isAtOrBefore = (a: Position, b: Position): boolean => a.at <= b.at && a.entries <= b.entries;

export const isAt = (a: Position, b: Position | null | undefined): boolean =>
  a.at === b?.at && a.entries === b.entries;

export const mayDiffer = ({ exactFrom }: Branch, at: Position): boolean =>
  exactFrom !== null && !isAtOrBefore(exactFrom, at);
