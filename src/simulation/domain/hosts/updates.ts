/** The updates that WSUS offers, and the job that installs them on a cluster one node at a time. */
import type { WithWarnings } from '../forecasts/forecast.ts';
import type { SimEventId, HostId, JobId, VmId } from '../ids.ts';
import type { Refusal } from '../refusals.ts';
import type { SimMs } from '../units.ts';
import type { ClusterOs } from '../versions/cluster-os.ts';
import type { JobCourse, JobImpact } from './job-figures.ts';

/** `next`: up to the next update that needs a restart, or the rest of an unfinished job. `all`: all that WSUS offers. */
export type UpdateChoice = 'next' | 'all';

/** Which virtual machines move back in the end: those of the last node, which is empty then; all; or none. */
export type AfterUpdate = 'spread' | 'return' | 'stay';

export type UpdateSettings = { updates: UpdateChoice; afterward: AfterUpdate };

export const DEFAULT_UPDATE: UpdateSettings = { updates: 'next', afterward: 'spread' };

export const UPDATE_CHOICES = ['next', 'all'] as const;
export const UPDATE_LABELS: Record<UpdateChoice, string> = {
  next: 'The next update that needs a restart',
  all: 'All updates that WSUS offers',
};

export const AFTER_UPDATE_CHOICES = ['spread', 'return', 'stay'] as const;
export const AFTER_UPDATE_LABELS: Record<AfterUpdate, string> = {
  spread: 'Move back the virtual machines of the last node',
  return: 'Move back all virtual machines',
  stay: 'Leave all virtual machines where they are',
};

/** Cluster-Aware Updating fails the roles of each node back as soon as that node is resumed, or never. */
export const FAILBACK_LABELS = {
  spread: 'Fail roles back after each node',
  stay: AFTER_UPDATE_LABELS.stay,
} as Record<AfterUpdate, string>;

/** Updates are numbered from 1 and installed in that order, so one number, the *level*, says which of them a host has. */
export type Update = {
  number: number;
  title: string;
  /** Negative for those from before the start of the simulation. */
  publishedAt: number;
  needsRestart: boolean;
  /** False for an update of something that Server Core lacks. */
  appliesToCore: boolean;
};

/** The updates that one node has to install. */
export type NodeUpdate = { host: HostId; count: number; restarts: boolean };

export type UpdateStage =
  | 'emptying'
  | 'installing'
  | 'restarting'
  | 'joining'
  | 'retrying'
  | 'checking'
  | 'failingBack'
  /** The storage pool copies the writes that the node missed to its drives. */
  | 'repairing'
  | 'returning';

/** What a host shows of a run. An upgrade has its own words for the stages that it shares with an update. */
export type ShownUpdateStage = Exclude<UpdateStage, 'returning'> | 'draining' | 'upgrading' | 'rejoining';

/** A rolling update in progress. It outlasts a job that is canceled while a node restarts. */
export type UpdateRun = {
  job: JobId;
  /** The event that accepted the action. */
  because: SimEventId;
  /** The level that all nodes get. */
  level: number;
  /** Nodes that had updates of their own at the start (F-43), which the others get too. */
  ahead: HostId[];
  afterward: AfterUpdate;
  /** In the order of their turns. */
  nodes: NodeUpdate[];
  /** The index of the node whose turn it is; that of the last node while virtual machines return. */
  turn: number;
  stage: UpdateStage;
  /** When the stage began, or a move began or ended. */
  since: SimMs;
  moving: { vm: VmId; from: HostId } | null;
  /** Where each virtual machine was before its first move. */
  homes: { vm: VmId; host: HostId }[];
  /** Virtual machines that are not clustered and stop with the host; they are started again. */
  stopped: VmId[];
  /**
   * The state of Cluster-Aware Updating: when the restart or its retry began, the retries of this turn, and the nodes
   * that it gave up on.
   */
  cau?: { since: SimMs; retries: number; isRetried: boolean; failed: HostId[] };
  /** The run installs this version of Windows Server instead of updates, which takes `ms` on each node. */
  upgrade?: { os: ClusterOs; ms: SimMs };
};

export type UpdateStatus = 'Not approved' | 'Approved' | 'Installed';

export type ClusterUpdates = {
  /** Oldest first. `nodes`: how many nodes have it. */
  updates: (Update & { status: UpdateStatus; nodes: number })[];
  /** `needed`: how many of the updates that apply to the node it lacks. */
  nodes: { host: HostId; level: number; needed: number; hasOthers: boolean }[];
  nextPatchDayAt: SimMs;
};

export type UpdateMove = {
  vm: VmId;
  to: HostId;
  /** The node that the move empties; null for a move back. */
  during: HostId | null;
  /** `group`: a move of the group, for which a domain controller shuts down. */
  how: 'live' | 'quick' | 'group';
  /** The member of a guest cluster that takes over the application first. */
  applicationTo?: VmId | undefined;
};

export type UpdateForecast = WithWarnings &
  JobCourse &
  JobImpact & {
    /** Why the action would be refused now; then nothing else is predicted. */
    refusal: Refusal | null;
    /**
     * The time until the job ends, if every step takes its typical time; null if that is more work than a forecast can
     * follow.
     */
    ms: SimMs | null;
    endsAt: SimMs | null;
    /** The sum of the downtimes of all virtual machines, including the pauses of live migrations. */
    downtimeMs: SimMs;
    /** Why the job would stop before its end. */
    stops: string | null;
    /** The titles of the updates. */
    updates: string[];
    /** `ms`: how long the node's turn takes; null if the job stops before it. */
    nodes: (NodeUpdate & { ms: SimMs | null })[];
    moves: UpdateMove[];
    /** The virtual machines that move or stop. */
    machines: { vm: VmId; moves: number; downtimeMs: SimMs }[];
  };
