/** Replication from an array to an array in another site: its record, and what can be known of the copy. */
import type { ArrayId, LunId } from '../ids.ts';
import type { SimMs } from '../units.ts';
import type { CopyFlaws } from './loss.ts';

export const REPLICATION_KINDS = ['synchronous', 'asynchronous', 'scheduled'] as const;
export type ReplicationKind = (typeof REPLICATION_KINDS)[number];

export const INTERVAL_MINUTES = { min: 5, max: 1_440, defaultValue: 60 };

/** The writes of an interval that the copy lacks, MB (10^6 bytes). */
export type Unsent = {
  from: SimMs;
  to: SimMs;
  megabytes: number;
  /**
   * The time of the snapshot that contains these writes, which reach the copy all at once. null: they are sent in order
   * as the link allows.
   */
  snapshotAt: SimMs | null;
};

/** What the copy lacks at an instant. Later instants follow from the load, so nothing is written as time passes. */
export type Backlog = {
  at: SimMs;
  /** What is left of a full copy, MB. It is sent first, and until then the copy cannot be used. */
  resyncMB: number;
  /** Oldest first. */
  unsent: readonly Unsent[];
};

/** This record belongs to the array with the writable LUNs. The copies on the other array have no records of their own. */
export type Replication = {
  to: ArrayId;
  kind: ReplicationKind;
  /** The time between two snapshots of a scheduled replication. */
  intervalMinutes: number;
  /** The LUNs of either array that are not replicated. A witness disk never is. */
  skipped: readonly LunId[];
  /** The other array has no copy yet, or was the source until a failover. Nothing is sent until it is resynchronized. */
  suspended: boolean;
  /**
   * The last event reported that the replication cannot send. With `suspended`, this means that the other array has
   * lost its data.
   */
  interrupted: boolean;
  backlog: Backlog;
  /** When the end of a resynchronization is expected; null: none is awaited. */
  resyncLookAt: SimMs | null;
  /** The last time that a copy was made writable. `currentTo`: the last instant whose writes it had. From the second time on, `isBack` says whether the LUNs returned to their first array. */
  takenOver: (CopyFlaws & { at: SimMs; currentTo: SimMs; workLostMs: SimMs; isBack?: boolean }) | null;
};

/**
 * Whether the writable LUNs are on the array that began as the copy. `left`: the last failover away from that array's
 * site, which reveals a return that was stored without `isBack`.
 */
export const isAwayFromHome = (
  { takenOver }: Pick<Replication, 'takenOver'>,
  left: { startedAt: SimMs; workLostMs: SimMs | null } | null | undefined,
): boolean =>
  takenOver !== null &&
  !(takenOver.isBack ?? (left && left.workLostMs !== null && left.startedAt < takenOver.at));

export type ScenarioReplication = {
  to: string;
  kind: ReplicationKind;
  intervalMinutes: number;
  /** Left out: all LUNs of the array. */
  luns?: string[] | undefined;
  suspended?: boolean | undefined;
};

export const COPY_STATES = ['current', 'behind', 'resynchronizing', 'interrupted', 'suspended'] as const;

/** The copy at an instant. */
export type CopyState = {
  state: (typeof COPY_STATES)[number];
  backlogMB: number;
  /** The copy has every write up to this instant; null: it cannot be used. */
  currentTo: SimMs | null;
  /** The time from `currentTo` to the last write; null: the copy cannot be used. */
  workLostMs: SimMs | null;
  /** How long the link needs for the backlog if nothing more is written; null: nothing is sent. */
  drainMs: SimMs | null;
};

export type ReplicationSettings = { kind: ReplicationKind; intervalMinutes: number; linkMbits: number };

/** A replication as the console and the API show it. */
export type ReplicationReport = ReplicationSettings &
  CopyState & {
    at: SimMs;
    source: ArrayId;
    target: ArrayId;
    luns: LunId[];
    km: number;
    /** The current write rate, and the capacity of the working link, MB/s. */
    writesMBs: number;
    linkMBs: number;
    writeLatencyMs: number;
    /** The slowest link that can carry a week's writes of the virtual machines that are running now. */
    neededMbits: number;
    /** The state in a sentence, and what is wrong with the design, if anything. */
    summary: string;
    warning: string | null;
    /** The backlog over the last day, and over the next one if nothing changes. */
    chart: { at: SimMs; backlogMB: number }[];
    /** The most work that a loss of the source would cost in the next day; null if the copy is never usable in it. */
    worstLossMs: SimMs | null;
    /** When an interrupted replication last sent anything; left out if the log no longer has that. */
    lastContactAt?: SimMs | undefined;
    /** A drill hides what was written since the last contact. The backlog and losses are then meaningless. */
    unknown?: true | undefined;
  };

export const LINK_MBITS = { min: 1, max: 100_000 };
