/**
 * Everything that can be asked of the datacenter. One table: the engine's rules, the handlers and the typed send
 * are all derived from it, so that a command that is left out anywhere does not compile.
 */
import type { Fault } from '../domain/faults.ts';
import type { GivenVotes } from '../domain/clusters/votes.ts';
import type {
  ArrayId,
  ClusterId,
  FaultId,
  GroupId,
  GuestClusterId,
  HostId,
  ResourceId,
  JobId,
  LunId,
  VmId,
} from '../domain/ids.ts';
import type { Forecast } from '../domain/forecast.ts';
import type { MemorySettings } from '../domain/machines/memory-settings.ts';
import type { MaintenanceChoice } from '../domain/hosts/maintenance.ts';
import type { QuorumModel } from '../domain/records/failover-cluster.ts';
import type { GroupSettings } from '../domain/clusters/group-settings.ts';
import type { PowerPlan } from '../domain/hosts/power.ts';
import type { ResourcePolicies } from '../domain/clusters/policies.ts';
import type { Refusal, RefusalCode } from '../domain/refusals.ts';
import type { SimMs } from '../domain/units.ts';
import type { UpdateArgs } from '../domain/hosts/updates.ts';
import type { OwnDiskType } from '../domain/machines/virtual-disks.ts';
import type { InfrastructureCommands } from './infrastructure.ts';
import type { SiteCommands } from './sites.ts';
import type { LifecycleCommands } from './lifecycle-commands.ts';
import type {
  ClusterIsDown,
  NodeRefusal,
  GroupRefusal,
  ClusterRefusal,
  TargetRefusal,
  VmRefusal,
  CheckpointRefusal,
  DiskRefusal,
  PlugRefusal,
  ConfigureRefusal,
  MigrationRefusal,
} from './order-refusals.ts';
import type { CustomerCommands } from './customers.ts';
import type { MoneyCommands } from './money.ts';
import type { PlacementCommands } from './placement.ts';
import type { RoleCommands } from './roles.ts';
import type { ProCommands } from './pro.ts';
import type { ServiceCommands } from './services.ts';
import type { DataProtectionCommands } from './data-protection.ts';
import type { StorageCommands } from './storage-commands.ts';
import type { VmwareCommands } from './vmware.ts';
import type { ProvisioningCommands } from './provisioning-commands.ts';
import type { ReplicaCommands } from './replicas.ts';

type OnVm = { vm: VmId };
/** `forecast`: what was shown before it was ordered. */
type BasicCommands = {
  /** Save, change owner, restore: a planned move with a gap. */
  quickMigrate: {
    args: { vm: VmId; to: HostId; forecast?: Forecast | undefined };
    ok: { job: JobId };
    no: MigrationRefusal | TargetRefusal;
  };
  /** Copy its memory while it runs, pause for a moment, go on at the target (R2); one at a time for each node. */
  liveMigrate: {
    args: { vm: VmId; to: HostId; forecast?: Forecast | undefined };
    ok: { job: JobId };
    no:
      | MigrationRefusal
      | 'needs-r2'
      | 'several-in-group'
      | 'vm-not-live'
      | 'vm-needs-move-type'
      | 'processor-unfit'
      | 'network-not-there'
      | 'no-common-subnet'
      | TargetRefusal;
  };
  /** Start, or restore when there is a saved state. */
  startVm: {
    args: OnVm;
    ok: { job: JobId };
    no:
      | VmRefusal
      | 'vm-not-stopped'
      | 'failure-not-noticed'
      | 'vm-has-no-host'
      | 'disks-in-other-site'
      | 'service-hung'
      | 'target-paused'
      | 'target-leaving'
      | 'host-going-down';
  };
  /** Orderly, through the integration component. */
  shutDownVm: {
    args: OnVm;
    ok: { job: JobId };
    no:
      | VmRefusal
      | 'vm-not-running'
      | 'guest-not-ready'
      | 'guest-hangs'
      | 'no-integration-services'
      | 'shutdown-component-off';
  };
  /** Power off at once. */
  turnOffVm: { args: OnVm; ok: { job: JobId }; no: VmRefusal | 'vm-not-running' };
  saveVm: { args: OnVm; ok: { job: JobId }; no: VmRefusal | 'vm-not-running' };
  pauseVm: { args: OnVm; ok: { job: JobId }; no: VmRefusal | 'vm-not-running' };
  resumeVm: { args: OnVm; ok: { job: JobId }; no: VmRefusal | 'vm-not-paused' };
  /** Throw away what was saved; the next start is a cold boot. */
  discardSavedState: { args: OnVm; ok: { job: JobId }; no: VmRefusal | 'no-saved-state' };
  /** Its disks and, where it is not off, its memory as they are now can be gone back to. */
  createCheckpoint: {
    args: { vm: VmId; checkpoint: string; description: string };
    ok: { job: JobId };
    no:
      | CheckpointRefusal
      | 'checkpoint-name-taken'
      | 'too-many-checkpoints'
      | 'checkpoint-pass-through'
      | 'no-space-for-checkpoint';
  };
  /** It is turned off, and what happened since the checkpoint is lost. */
  restoreCheckpoint: {
    args: { vm: VmId; checkpoint: string };
    ok: { job: JobId };
    no: CheckpointRefusal | 'unknown-checkpoint' | 'no-space-for-checkpoint';
  };
  /** Its files are merged when the machine is off. */
  deleteCheckpoint: {
    args: { vm: VmId; checkpoint: string };
    ok: { job: JobId };
    no: CheckpointRefusal | 'unknown-checkpoint';
  };
  /** A new disk: its file is written, then attached. Without a place on the next one of SCSI, without a LUN on the first. */
  addDisk: {
    args: {
      vm: VmId;
      disk: string;
      type: OwnDiskType;
      sizeMB: number;
      place: string | null;
      lun: LunId | null;
    };
    ok: { job: JobId };
    no:
      | PlugRefusal
      | 'disk-name-taken'
      | 'no-such-place'
      | 'no-ide-controller'
      | 'place-taken'
      | 'unknown-lun'
      | 'lun-not-of-vm'
      | 'lun-has-no-files'
      | 'no-space-for-disk'
      | 'amount-out-of-range';
  };
  /** A disk other than the system disk is taken out, and its file deleted. */
  removeDisk: {
    args: { vm: VmId; disk: string };
    ok: { job: JobId };
    no: PlugRefusal | 'no-such-disk' | 'disk-is-system' | 'lun-has-no-files';
  };
  /** A disk is copied into one of another type, which takes room for both; its machine must be off. */
  convertDisk: {
    args: { vm: VmId; disk: string; type: OwnDiskType };
    ok: { job: JobId };
    no: DiskRefusal | 'disk-same-type';
  };
  /** A disk is made larger; its machine must be off, unless the disk is on SCSI in a later version. */
  expandDisk: {
    args: { vm: VmId; disk: string; sizeMB: number };
    ok: { job: JobId };
    no:
      | DiskRefusal
      | 'disk-needs-scsi'
      | 'disk-needs-components'
      | 'disk-differencing'
      | 'amount-out-of-range';
  };
  /** Its memory, or with Dynamic Memory its startup RAM and what goes with it; what is left out stays. null: static. */
  configureMemory: {
    args: { vm: VmId; ramMB?: number | undefined; dynamicMemory?: MemorySettings | null | undefined };
    ok: { job: JobId };
    no:
      | VmRefusal
      | 'failure-not-noticed'
      | 'dynamic-memory-needs-r2'
      | 'amount-out-of-range'
      | 'memory-in-use'
      | 'memory-does-not-fit'
      | 'memory-has-checkpoints'
      | 'nothing-to-change';
  };
  /** Power is taken and given at once: the guest boots afresh. */
  resetVm: { args: OnVm; ok: { job: JobId }; no: VmRefusal | 'vm-not-running' };
  /** Cluster pause: the node keeps its groups and its vote and receives no group. */
  pauseNode: {
    args: { host: HostId };
    ok: { job: JobId };
    no: 'unknown-host' | 'not-a-node' | 'node-not-up';
  };
  resumeNode: {
    args: { host: HostId; failback?: boolean | undefined };
    ok: { job: JobId };
    no: 'unknown-host' | 'not-a-node' | 'node-not-paused' | 'needs-later-version';
  };
  /** Graceful: its groups move first, then the node leaves; nobody waits for missed heartbeats. */
  stopClusterService: {
    args: { host: HostId; keepQuorum?: boolean | undefined };
    ok: { job: JobId };
    no: NodeRefusal | 'service-not-running' | 'service-hung' | 'node-leaving' | 'stop-costs-quorum';
  };
  /** A host of no cluster becomes a node of one that runs. */
  addNode: {
    args: { cluster: ClusterId; host: HostId };
    ok: { job: JobId };
    no:
      | 'unknown-host'
      | 'unknown-cluster'
      | 'already-a-node'
      | 'node-not-cleared'
      | 'host-not-on'
      | 'host-going-down'
      | 'operation-pending'
      | ClusterIsDown
      | 'quorum-undecided'
      | 'cluster-full'
      | 'fault-in-the-way'
      | 'other-os'
      | 'edition-cannot-cluster'
      | 'no-directory'
      | 'node-not-reached'
      | 'lun-not-reached';
  };
  /** Its groups move first, then it is no part of the cluster any more; one that is Down is evicted at once. */
  evictNode: {
    args: { host: HostId };
    ok: { job: JobId };
    no:
      | 'unknown-host'
      | 'not-a-node'
      | ClusterIsDown
      | 'quorum-undecided'
      | 'service-hung'
      | 'node-leaving'
      | 'node-joining'
      | 'only-node'
      | 'last-node-up'
      | 'fault-in-the-way';
  };
  /** An evicted host forgets its cluster. On one that has forgotten it already, nothing changes. */
  clearNode: {
    args: { host: HostId };
    ok: { job: JobId };
    no: 'unknown-host' | 'node-not-evicted' | 'host-not-on';
  };
  /** Of the manager: what runs on the host leaves it, then no virtual machine is placed there any more. */
  startMaintenanceMode: {
    args: {
      host: HostId;
      machines: MaintenanceChoice;
      forecast?: Forecast | undefined;
      byFreeMemory?: true | undefined;
    };
    ok: { job: JobId };
    no:
      | 'unknown-host'
      | 'host-not-on'
      | 'host-going-down'
      | 'in-maintenance-mode'
      | 'maintenance-mode-starts'
      | 'node-evacuating'
      | 'service-hung'
      | 'no-live-migration';
  };
  /** Pause the node, and move its virtual machines to other nodes one after another: live in R2, else by quick migration. */
  evacuateNode: {
    args: { host: HostId; forecast?: Forecast | undefined; byFreeMemory?: true | undefined };
    ok: { job: JobId };
    no:
      | 'unknown-host'
      | 'not-a-node'
      | 'node-not-up'
      | 'maintenance-mode-starts'
      | 'node-evacuating'
      | 'service-hung'
      | 'host-going-down';
  };
  /** One node at a time is emptied, installs the approved updates, restarts and is resumed. */
  updateCluster: {
    args: UpdateArgs;
    ok: { job: JobId };
    no:
      | 'unknown-cluster'
      | ClusterIsDown
      | 'update-in-progress'
      | 'no-updates'
      | 'cluster-not-whole'
      | 'node-cannot-be-emptied';
  };
  /** Machines may be placed there again; nothing comes back by itself, and nothing is started. */
  stopMaintenanceMode: {
    args: { host: HostId };
    ok: { job: JobId };
    no: 'unknown-host' | 'not-in-maintenance-mode' | 'maintenance-mode-starts' | 'node-evacuating';
  };
  startClusterService: {
    args: { host: HostId };
    ok: { job: JobId };
    no: NodeRefusal | 'service-running' | 'service-stopping' | 'host-going-down';
  };
  /** The cluster service leaves first, what isn't clustered stops by its offline action, then the power goes. */
  shutDownHost: {
    args: { host: HostId };
    ok: { job: JobId };
    no: 'unknown-host' | 'host-not-on' | 'host-going-down' | 'service-hung';
  };
  /** The same, and it boots again. */
  restartHost: {
    args: { host: HostId };
    ok: { job: JobId };
    no: 'unknown-host' | 'host-not-on' | 'host-going-down' | 'service-hung';
  };
  /** Of 2008 R2: whether processors that have nothing to do are parked. */
  writeNote: { args: { vm: VmId; note: string }; ok: { at: SimMs }; no: RefusalCode };
  saveNote: { args: { vm: VmId }; ok: { at: SimMs }; no: RefusalCode };
  changePowerPlan: {
    args: { host: HostId; plan: PowerPlan };
    ok: { at: SimMs };
    no: 'unknown-host' | 'host-not-on' | 'no-core-parking' | 'same-power-plan';
  };
  startHost: {
    args: { host: HostId };
    ok: { job: JobId };
    no: 'unknown-host' | 'host-not-off' | 'host-going-down' | 'host-has-no-power';
  };
  /** A planned move of a whole group by the offline action of its virtual machine; null: the best possible node. */
  moveGroup: {
    args: { group: GroupId; to: HostId | null };
    ok: { job: JobId };
    no: GroupRefusal | TargetRefusal | 'unknown-host' | 'no-eligible-node';
  };
  offlineGroup: {
    args: { group: GroupId };
    ok: { job: JobId };
    no: GroupRefusal | 'group-is-offline' | 'volume-serves';
  };
  /** Also tries a Failed group again, at once. */
  onlineGroup: {
    args: { group: GroupId };
    ok: { job: JobId };
    no: GroupRefusal | 'group-is-online' | 'owner-cannot-start' | 'disks-in-other-site';
  };
  /** Votes count by it at once; a new witness gives its vote from when it is Online. */
  changeQuorum: {
    args: { cluster: ClusterId; model: QuorumModel; lun: LunId | null; share: string | null } & GivenVotes;
    ok: { job: JobId };
    no:
      | ClusterRefusal
      | 'unknown-lun'
      | 'witness-missing'
      | 'witness-not-needed'
      | 'witness-is-shared-volume'
      | 'same-quorum'
      | 'needs-later-version'
      | 'too-few-votes'
      | 'unknown-host'
      | 'unknown-site'
      | 'target-not-in-cluster'
      | 'lun-in-use'
      | 'lun-too-small'
      | 'lun-not-reached';
  };
  /** Tries a witness that is Failed again, at once. */
  bringWitnessOnline: {
    args: { cluster: ClusterId };
    ok: { job: JobId };
    no: ClusterRefusal | 'no-witness' | 'witness-is-online';
  };
  /** Settings of a group and of the virtual machines in it; what is left out stays. Nothing moves because of it. */
  configureGroup: {
    args: { group: GroupId } & Partial<GroupSettings>;
    ok: { job: JobId };
    no: ConfigureRefusal | 'unknown-group';
  };
  /** Policies and possible owners of a resource; what is left out stays. No possible owners (null): every node. */
  configureResource: {
    args: {
      resource: ResourceId;
      possibleOwners?: HostId[] | null | undefined;
      policies?: Partial<ResourcePolicies> | undefined;
    };
    ok: { job: JobId };
    no:
      | ConfigureRefusal
      | 'unknown-resource'
      | 'no-possible-owner'
      | 'owner-must-stay-possible'
      | 'amount-out-of-range';
  };
  /** Inside the guests: the application moves to another of their nodes; null: the next one. */
  failOverApplication: {
    args: { guestCluster: GuestClusterId; to: VmId | null };
    ok: { job: JobId };
    no:
      | 'unknown-guest-cluster'
      | 'unknown-vm'
      | 'guest-cluster-down'
      | 'guest-disk-lost'
      | 'application-busy'
      | 'application-is-there'
      | 'not-a-guest-node'
      | 'guest-node-not-up'
      | 'no-guest-node-left';
  };
  /** How a volume is reached on the nodes; null: by its GUID path. */
  changeDriveLetter: {
    args: { lun: LunId; letter: string | null };
    ok: { at: SimMs };
    no:
      | 'unknown-lun'
      | 'letter-unchanged'
      | 'letter-reserved'
      | 'letter-taken'
      | 'no-letter-left'
      | 'volume-in-folder'
      | 'volume-not-mounted'
      | 'volume-in-use';
  };
  /** LUNs go back to the controllers that they prefer. */
  rebalanceLuns: {
    args: { array: ArrayId };
    ok: { at: SimMs };
    no: 'unknown-array' | 'array-answers-nobody' | 'controller-out' | 'luns-balanced';
  };
  /** One node forms the cluster without a majority (`net start clussvc /fq`). */
  forceQuorum: {
    args: { host: HostId };
    ok: { job: JobId };
    no:
      | NodeRefusal
      | 'host-going-down'
      | 'service-running'
      | 'service-stopping'
      | 'no-cluster-network'
      | 'other-os'
      | 'quorum-reachable'
      | 'quorum-forced';
  };
  injectFault: {
    args: { fault: Fault };
    /** The fault in effect; null where it was over in an instant. */
    ok: { fault: FaultId | null; at: SimMs };
    no: RefusalCode;
  };
  healFault: { args: { fault: FaultId }; ok: { at: SimMs }; no: 'unknown-fault' };
  /** All at one instant, the oldest first; `healed`: how many there were. */
  healEverything: { args: Record<never, never>; ok: { at: SimMs; healed: number }; no: 'nothing-to-heal' };
  /** What has not changed anything yet, or can be taken back, is called off. */
  cancelJob: {
    args: { job: JobId };
    ok: { at: SimMs };
    no: 'unknown-job' | 'job-has-ended' | 'job-not-stoppable';
  };
};

export type Commands = BasicCommands &
  InfrastructureCommands &
  SiteCommands &
  LifecycleCommands &
  ServiceCommands &
  MoneyCommands &
  CustomerCommands &
  PlacementCommands &
  RoleCommands &
  ProCommands &
  VmwareCommands &
  StorageCommands &
  DataProtectionCommands &
  ReplicaCommands &
  ProvisioningCommands;

export type CommandName = keyof Commands;
export type Args<N extends CommandName> = Commands[N]['args'];
export type Reply<N extends CommandName> =
  | { ok: true; value: Commands[N]['ok'] }
  | Refusal<Commands[N]['no'] & RefusalCode>;

/** An accepted command as the journal keeps it: enough, with scenario and seed, to run everything again. */
export type JournalEntry = { [N in CommandName]: { at: SimMs; name: N; args: Args<N> } }[CommandName];
