/** Warnings: problems that may not have stopped a virtual machine yet, but leave it with less protection. */
import type { AbsentHost } from '../diagnosis.ts';
import type { SimEvent } from '../events.ts';
import type { Fault } from '../faults.ts';
import type { ShownUpdateStage } from '../hosts/updates.ts';
import type {
  AnyId,
  ArrayId,
  ClusterId,
  FaultId,
  GroupId,
  HostId,
  LunId,
  NetworkId,
  SiteId,
  VmId,
} from '../ids.ts';
import type { QuorumModel } from '../records/failover-cluster.ts';
import type { SimMs } from '../units.ts';
import type { PoolFinding } from '../pools/diagnosis-text.ts';
import type { ReplicaFinding } from '../replica/diagnosis-text.ts';
import type { LiveRefusal } from '../hosts/live-refusal.ts';
import type { ClusterOs } from '../versions/cluster-os.ts';

/** Why a node whose cluster service runs, or keeps restarting, cannot join. */
export type JoinObstacle = Extract<AbsentHost['why'], 'cutOff' | 'otherOs' | 'noDirectory' | 'noWitnessDisk'>;

/** A host has at most one of these at a time. `off` stands for `noPower` and `shutDown` while a drill is unfinished. */
export type HostState =
  | { kind: 'noPower' | 'shutDown' | 'off' | 'shuttingDown' | 'restarting' }
  | { kind: 'serviceStopping' | 'serviceStopped' }
  /** `isForced`: the node runs with forced quorum, apart from the nodes that have quorum. */
  | { kind: 'cutOff'; isForced: boolean }
  | { kind: 'booting'; after: 'stopError' | 'esxCrash' | null }
  | { kind: 'serviceHung'; until: SimMs; hostStaysOn: boolean }
  | { kind: 'quarantined' | 'isolated'; until: SimMs }
  | { kind: 'serviceRestarting'; until: SimMs; obstacle: JoinObstacle | null }
  | { kind: 'joining'; isClusterUp: boolean; obstacle: JoinObstacle | null };

/**
 * Why hosts cannot use LUNs. `waiting`: their I/O is paused. `disconnected`: they have stopped waiting. `notPresented`:
 * they would notice only when they need the LUNs. `lost`, `stolen` and `maintenance` affect all hosts.
 */
export type LunProblem =
  | 'lost'
  | 'stolen'
  | 'maintenance'
  | 'disconnected'
  | 'waiting'
  | 'redirected'
  | 'notPresented';

export type WarningFinding =
  | (HostState & { host: HostId })
  | PoolFinding
  | ReplicaFinding
  /** `away`: the node is not a working member anyway. `draining`: its evacuation is running. */
  | { kind: 'paused'; host: HostId; now?: 'away' | 'draining' }
  /** The node is paused, and `vms` did not leave it. */
  /** `errors`: why its migrations failed at the time, which need not be what is wrong now. */
  | { kind: 'drainFailed'; host: HostId; vms: VmId[]; errors: string[] }
  | { kind: 'maintenance'; host: HostId; isStarting: boolean }
  | { kind: 'updating'; host: HostId; stage: ShownUpdateStage }
  | { kind: 'storagePaths'; host: HostId; up: number; of: number }
  | { kind: 'slowHost'; host: HostId; percent: number }
  | { kind: 'slowArray'; array: ArrayId; percent: number }
  | { kind: 'refusesLive'; host: HostId; why: LiveRefusal }
  | { kind: 'checkpointLeft'; vm: VmId; checkpoint: string }
  | { kind: 'noLink'; network: NetworkId; hosts: HostId[] }
  /** `unreachable` stands for the first three while a drill is unfinished. */
  | {
      kind: 'array';
      array: ArrayId;
      why: 'off' | 'dataLost' | 'noController' | 'oneController' | 'unreachable';
    }
  /** `retryAt`: when the cluster tries a failed volume again, if it waits for that. */
  | { kind: 'lunAccess'; luns: LunId[]; how: LunProblem; hosts: HostId[]; retryAt?: SimMs }
  /** The LUNs of `array` have no usable copy on `to`. `until`: when the resynchronization will end, if it is sending. */
  | { kind: 'noCopy'; array: ArrayId; to: ArrayId; isSuspended: boolean; until: SimMs | null }
  /**
   * `retryAt`: when the cluster tries the witness again after giving up. `lacksDirectory`: the witness needs a domain
   * controller, and none responds.
   */
  | {
      kind: 'witnessFailed';
      cluster: ClusterId;
      model: QuorumModel;
      retryAt: SimMs | null;
      lacksDirectory: boolean;
    }
  /** `owner` holds the witness, but the disks are in `site`, which needs its vote if the link is cut. */
  /** `isUnsure`: the site has the file share, and may get its vote in time. */
  | { kind: 'witnessAway'; cluster: ClusterId; owner: HostId; site: SiteId; isUnsure?: true }
  /** Replicas are on the witness disk, where only a datacenter file can put them. */
  | { kind: 'witnessHasReplicas'; cluster: ClusterId; replicas: VmId[] }
  /** `newer` of the cluster's `nodes` run `os`, which is ahead of its functional level, and cannot run the roles `tooOld`. */
  | { kind: 'mixedMode'; cluster: ClusterId; os: ClusterOs; newer: number; nodes: number; tooOld?: VmId[] }
  | { kind: 'nameFailed'; cluster: ClusterId; lacksDirectory: boolean }
  | { kind: 'nameOffline'; cluster: ClusterId };

export type WarningAction =
  | {
      name:
        | 'startHost'
        | 'startClusterService'
        | 'resumeNode'
        | 'stopMaintenanceMode'
        | 'stopStorageMaintenance'
        | 'clearNode';
      args: { host: HostId };
    }
  | { name: 'addNode'; args: { cluster: ClusterId; host: HostId } }
  | { name: 'bringWitnessOnline'; args: { cluster: ClusterId } }
  | { name: 'configureVmReplication'; args: { vm: VmId; allDisks: true } }
  | { name: 'deleteCheckpoint'; args: { vm: VmId; checkpoint: string } }
  | { name: 'resyncReplication'; args: { array: ArrayId } }
  | {
      name:
        | 'turnOffReplica'
        | 'markAsReplica'
        | 'expandReplica'
        | 'resumeVmReplication'
        | 'resyncVmReplication'
        | 'importInitialReplica'
        | 'startInitialReplication';
      args: { vm: VmId };
    }
  | { name: 'reverseVmReplication'; args: { vm: VmId; start: boolean } }
  | { name: 'moveGroup'; args: { group: GroupId; to: HostId } }
  | { name: 'onlineGroup'; args: { group: GroupId } }
  | { name: 'stopVolumeMaintenance'; args: { lun: LunId } };

export type Warning = WarningFinding & {
  /** When the warning began; null if no record has that time. */
  since: SimMs | null;
  /** An administrator asked for this state, so a recovery plan leaves it unless virtual machines depend on it. */
  isIntended: boolean;
  /** The events of the faults that led to the warning, whether they have ended or not. */
  causes: SimEvent[];
  /** All of those faults have ended. */
  isRepaired?: true;
  /** The faults that must be repaired first. */
  repairs: { id: FaultId; fault: Fault }[];
  /** The action that ends the warning after the repairs, if one is needed and would be accepted now. */
  action: WarningAction | null;
  /** A remedy is left out, because it would destroy the best clean copy of these encrypted virtual machines. */
  keepsCopiesOf?: VmId[] | undefined;
};

/** Returns the main object that a warning is about. */
export const objectOf = (finding: WarningFinding): AnyId => {
  if (finding.kind === 'replica') return finding.vms[0];
  if ('vm' in finding) return finding.vm;
  if ('host' in finding) return finding.host;
  if ('cluster' in finding) return finding.cluster;
  return 'luns' in finding ? finding.luns[0] : 'array' in finding ? finding.array : finding.network;
};

const OWN_TOPICS: Partial<Record<WarningFinding['kind'], string>> = {
  paused: 'pause',
  drainFailed: 'pause',
  maintenance: 'maintenance',
  updating: 'update',
  storagePaths: 'paths',
  storageMaintenance: 'drives',
  drivesOut: 'media',
  evicted: 'eviction',
  poolFull: 'space',
  witnessFailed: 'witness',
  witnessAway: 'owner',
  witnessHasReplicas: 'replicas',
  noCopy: 'copy',
  mixedMode: 'version',
  slowHost: 'speed',
  slowArray: 'speed',
  refusesLive: 'migration',
  checkpointLeft: 'checkpoint',
};

/**
 * Returns keys for what a warning is about. They stay the same while the warning changes, as when a host without power
 * boots and then joins.
 */
export const topicsOf = (finding: WarningFinding): string[] =>
  finding.kind === 'replica'
    ? finding.vms.map(
        (vm) =>
          `${vm}/${['twoCopies', 'lacksDisks', 'leftDisks'].includes(finding.why) ? finding.why : 'replica'}`,
      )
    : 'luns' in finding
      ? finding.luns
      : [`${objectOf(finding)}/${OWN_TOPICS[finding.kind] ?? 'state'}`];

/** Returns an id that is unique among the warnings at one instant. */
export const idOf = (finding: WarningFinding): string => {
  if (finding.kind === 'pool') return `${finding.array}/${finding.why}`;
  return 'how' in finding ? `${finding.luns[0]}/${finding.how}` : topicsOf(finding)[0];
};

export const lacksDirectory = (finding: WarningFinding): boolean =>
  'lacksDirectory' in finding
    ? finding.lacksDirectory
    : 'obstacle' in finding && finding.obstacle === 'noDirectory';

/** Whether a recovery plan has something to try. */
export const needsHelp = ({ isIntended, repairs, action }: Warning): boolean =>
  !isIntended && (repairs.length > 0 || action !== null);
