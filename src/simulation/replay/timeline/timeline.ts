/**
 * The history of a datacenter: the file that it started with, the accepted actions, and checkpoints in between.
 * Opening, reloading and restoring all rebuild the state at a position of this history.
 */
import type { Exercise } from '../../domain/exercise/exercise.ts';
import type { PlanStep } from '../../domain/outages/recovery-plan.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { SimMs } from '../../domain/units.ts';
import type { Engine } from '../../engine/wiring/core.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { CommandName, JournalEntry, Reply } from '../../protocol/commands.ts';

export type RunRecord = {
  /** WORLD_VERSION of the engine that wrote it. */
  version: number;
  /** The build that wrote it. Another build may simulate by other rules, even if it stores the same data. */
  build: string;
  run: number;
  /** The scenario as it runs, including a seed that was entered when it was opened. */
  scenario: Scenario;
  /**
   * False if the run cannot be replayed exactly from its start, because another build wrote a part of it or a part was
   * lost.
   */
  exact: boolean;
  /**
   * The id of its entry in My datacenters, which is overwritten when it is stored again. The id is in this record so
   * that both are always replaced together. Records of version 15 lack it.
   */
  keptAs?: number | null;
  /** The steps of the running recovery plan, including those already taken. Absent before version 17. */
  planned?: PlanStep[];
  /** The gesture that those steps belong to. Before version 22, each step stands alone. */
  plannedBy?: GestureStart;
  /** The lesson or drill that it was opened for. */
  exercise?: Exercise;
};

export type StoredEntry = {
  run: number;
  index: number;
  entry: JournalEntry;
  /** The idempotency key. It also names the gesture of the action, or its place in the datacenter file. */
  key: string | null;
  /**
   * The reply, stored so that a repeated request with the same key gets it from the next worker, too. It is not saved
   * to files.
   */
  reply: Reply<CommandName> | null;
};

export type Checkpoint = {
  run: number;
  /** The number of entries that were executed before this checkpoint. */
  entries: number;
  /** The state in the format of its version. `readWorld` reads all versions. */
  state: { version: number; now: SimMs };
};

export type Timeline = {
  record: RunRecord;
  /** Newest first. */
  checkpoints: readonly Checkpoint[];
  /** In order; some may be missing where storage was damaged. */
  entries: readonly StoredEntry[];
};

/** A position has a time and a number of entries, because several actions can have the same time. */
export type Position = { at: SimMs; entries: number };

/** A gesture, and the position at which the user started it. */
export type GestureStart = Position & { gesture: string };

/** The parts of the engine that are needed to open a datacenter. */
export type TimelineParts = {
  createEngine: (scenario: Scenario) => Engine;
  reopenEngine: (state: Checkpoint['state'], scenario: Scenario) => Engine;
  checkInvariants: (world: World) => string[];
};
