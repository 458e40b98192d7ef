/** The data that are stored so that no accepted action is lost when the page is reloaded or the browser crashes. */
import type { SimMs } from '../../domain/units.ts';
import type { PlaybackState } from '../../protocol/frames.ts';
import type { Checkpoint, RunRecord, StoredEntry, Timeline } from '../../replay/timeline/timeline.ts';
import type { Tree } from '../../replay/timeline/tree.ts';

/**
 * The latest position of the clock. It is small enough to store often, so a reload does not go back to the last
 * checkpoint.
 */
export type ClockMark = {
  run: number;
  at: SimMs;
  /**
   * Number of entries at that time. If fewer are found, the storage was damaged. Marks of version 11 do not have it.
   */
  entries?: number;
  mode: PlaybackState['mode'];
  speed: PlaybackState['speed'];
};

export type Stored = Timeline & {
  mark: ClockMark | null;
  /** Absent in database layouts before 3. */
  tree?: Tree;
};

/** Everything that is stored for a datacenter, to be written at once. */
export type FullRecord = {
  record: RunRecord;
  entries: readonly StoredEntry[];
  tree?: Tree;
  checkpoint: Checkpoint | null;
  mark: ClockMark | null;
};

/** The database of one app installation. Only its owner may write; a write is rejected once another worker owns it. */
export type Journal = {
  /**
   * Resolves to whether this worker now owns the database. `force` means that a lock has already decided. Without a
   * lock, the owner must keep renewing its claim, or another worker takes over.
   */
  claim: (force: boolean) => Promise<boolean>;
  /** Lets another worker take over at once. */
  release: () => Promise<void>;
  /** Resolves to null if nothing is stored, or to `damaged` if data remain without their datacenter's record. */
  load: () => Promise<Stored | 'damaged' | null>;
  /** Returns all stored values, including those that `load` does not understand. */
  contents: () => Promise<unknown>;
  /** Replaces everything that is stored. */
  replace: (whole: FullRecord) => Promise<void>;
  /** Resolves when the entry is on the disk. */
  append: (entry: StoredEntry) => Promise<void>;
  checkpoint: (checkpoint: Checkpoint) => Promise<void>;
  mark: (mark: ClockMark) => Promise<void>;
  tree: (tree: Tree) => Promise<void>;
  record: (record: RunRecord) => Promise<void>;
};

export const MAX_CHECKPOINTS = 3;

/** If the browser has no locks, an owner that has not renewed its claim for this time has lost it. */
export const LEASE_MS = 3_000;
/** The same for an owner that was seen to renew its claim: its silence more likely means a busy computer than a reload. */
export const LONG_LEASE_MS = 12_000;

/** Thrown when a write is refused because this worker does not own the database. */
export class NotTheOwner extends Error {
  override name = 'NotTheOwner';
}
