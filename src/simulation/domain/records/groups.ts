/** Groups and their resources: what a cluster keeps Online, and where. */
import type { FailbackWindow } from '../clusters/failback.ts';
import type {
  ClusterId,
  SimEventId,
  GroupId,
  HostId,
  JobId,
  LunId,
  NodeId,
  ResourceId,
  VmId,
} from '../ids.ts';
import type { ResourcePolicies } from '../clusters/policies.ts';
import type { GroupResiliency, Unmonitored } from '../clusters/resiliency.ts';
import type { Parked } from '../roles/records.ts';
import type { Role } from '../roles/settings.ts';
import type { SimMs } from '../units.ts';
import type { Timer } from './timer.ts';

export type ResourceType =
  | 'Virtual Machine'
  | 'Virtual Machine Configuration'
  | 'Virtual Machine Replication Broker'
  | 'Physical Disk'
  | 'File Share Witness'
  | 'Cloud Witness'
  | 'Network Name'
  | 'IP Address';
export type ResourceState = 'Online' | 'Offline' | 'Failed' | 'OnlinePending' | 'OfflinePending';

export type Resource = {
  id: ResourceId;
  name: string;
  type: ResourceType;
  group: GroupId;
  dependsOn: readonly ResourceId[];
  /** null: every node of the cluster. */
  possibleOwners: NodeId[] | null;
  state: ResourceState;
  since: SimMs;
  /** When a pending state is expected to end; null if that depends on a flow or the guest. */
  until: SimMs | null;
  /**
   * Whether the resource should be Online. False once an administrator took it offline, or while it may not start
   * automatically.
   */
  wanted: boolean;
  vm: VmId | null;
  lun: LunId | null;
  /** The policies that differ from the defaults of 2008. */
  policies: Partial<ResourcePolicies> | null;
  /** The cluster has set `separateMonitor` after a deadlock, so it is no part of the setup. */
  isSeparatedByCluster?: true | undefined;
  restartTimes: readonly SimMs[];
  /** When the cluster retries a resource that its policies left Failed. */
  retryAt: SimMs | null;
  /** While a health check hangs: when the cluster terminates the Resource Monitor. */
  hungUntil: SimMs | null;
  /** The event that explains the current state. */
  because: SimEventId;
  timer: Timer;
};

/** Why a group moves; decides selection, counting and what the trace says. */
export type MoveReason =
  | 'quickMigration'
  | 'nodeLoss'
  | 'resourceFailure'
  | 'clusterStart'
  /** No node could take the group, and now one can (rule R-78). */
  | 'placement'
  | 'return'
  /** By an administrator. `idleMove`: of a group that is completely Offline and stays so. */
  | 'move'
  | 'idleMove'
  /** Its owner leaves the cluster. */
  | 'leave'
  /** To a preferred owner that ranks better. */
  | 'failback';

export type GroupWork =
  | { kind: 'none' }
  /** `stopped`: the resources that were wanted Online until an administrator took the group offline. */
  | { kind: 'goingOffline'; to: NodeId | null; reason: MoveReason | 'admin'; stopped?: readonly ResourceId[] }
  | { kind: 'changingOwner'; to: NodeId; since: SimMs; until: SimMs; reason: MoveReason }
  /** A live migration, during which all resources stay Online. */
  | { kind: 'movingLive'; to: NodeId; since: SimMs }
  | { kind: 'comingOnline'; reason: MoveReason | 'admin' | 'restart' | 'retry' };

export type Group = {
  id: GroupId;
  name: string;
  kind: 'core' | 'storage' | 'csv' | 'vm' | 'broker';
  cluster: ClusterId;
  resources: readonly ResourceId[];
  /** The node that owns it; null while the cluster is down. */
  owner: NodeId | null;
  /** The owner when the cluster stopped, and the first choice when it forms again. */
  lastOwner: NodeId | null;
  preferredOwners: NodeId[];
  antiAffinity: string[];
  /** The settings that differ from the defaults of the cluster's version. Replaced as a whole, never edited. */
  role?: Partial<Role>;
  parked?: Parked;
  /** The host that the group was drained from, until that host is resumed. */
  drainedFrom?: HostId;
  /** For a group in a set: when its last start began. */
  startedAt?: SimMs;
  /** null: number of configured nodes - 1 (rule R-72). */
  failoverThreshold: number | null;
  failoverPeriodMs: number;
  persistent: boolean;
  autoStart: boolean;
  /** The group fails back to a higher-ranked preferred owner, within `failbackWindow` or, if that is null, at any time. */
  autoFailback: boolean;
  failbackWindow: FailbackWindow | null;
  /** When the failback window opens, while the group has an owner to fail back to. */
  failbackAt: SimMs | null;
  /** The group was busy when it could have failed back, and is checked again when it settles. */
  failbackDue: boolean;
  failoverTimes: SimMs[];
  /** Nodes already tried in this episode (rule R-73). */
  tried: readonly NodeId[];
  /** Where a planned move came from: the first candidate when its target fails (rule R-84). */
  cameFrom: NodeId | null;
  work: GroupWork;
  /** The random factor for the fixed steps of the current move; otherwise 1. */
  pace: number;
  /** A resource that failed while a regroup ran: handled at the quorum decision (rule R-33). */
  heldFailure: ResourceId | null;
  /** No node could take it (rule R-78). */
  stranded: boolean;
  /** The settings that differ from the defaults. */
  resiliency?: Partial<GroupResiliency> | null | undefined;
  unmonitored?: Unmonitored | null | undefined;
  retryAt: SimMs | null;
  /** The running job that acts on the whole group. */
  job: JobId | null;
  because: SimEventId;
  timer: Timer;
};

export type GroupState = 'Online' | 'Offline' | 'Failed' | 'Pending' | 'Partial Online';

/**
 * Derives the state of a group from those of its resources. The first match wins, as for the ClusterGroup states of the
 * Windows API.
 */
export const groupState = (states: readonly ResourceState[]): GroupState => {
  if (states.includes('Failed')) return 'Failed';
  if (states.some((s) => s === 'OnlinePending' || s === 'OfflinePending')) return 'Pending';
  const online = states.filter((s) => s === 'Online').length;
  if (online === 0) return 'Offline';
  return online === states.length ? 'Online' : 'Partial Online';
};

/** Describes a group that has not settled, in words that complete "SQL01 is …". */
export const unsettledAs = ({ work }: Pick<Group, 'work'>, isPending: boolean): string => {
  if (work.kind === 'movingLive') return 'in a live migration';
  return isPending ? 'Pending' : 'changing owners';
};
