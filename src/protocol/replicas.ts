/** The commands and queries of Hyper-V Replica. */
import type { ClusterId, HostId, JobId, LunId, VmId } from '../domain/ids.ts';
import type { Refusal, RefusalCode } from '../domain/refusals.ts';
import type { GivenReplicaSettings } from '../domain/replica/actions.ts';
import type {
  Authentication,
  ReplicaEnd,
  ReplicaFailoverChoice,
  ReplicaForecast,
  ReplicaReport,
  ReplicaSettings,
  ReplicaSetup,
} from '../domain/replica/replica.ts';

type Flat<T> = { [K in keyof T]: T[K] };
type OnReplica = { args: { vm: VmId }; ok: { job: JobId }; no: RefusalCode };

type AtEnd = { args: { vm: VmId; end?: ReplicaEnd | undefined }; ok: { job: JobId }; no: RefusalCode };

export type ReplicaCommands = {
  addReplicaBroker: { args: { cluster: ClusterId; name: string }; ok: { job: JobId }; no: RefusalCode };
  /** A node stands for its cluster. What is left out, or null, stays as it is. */
  configureReplicaServer: {
    args: {
      host: HostId;
      enabled: boolean;
      lun: LunId | null;
      authentication?: Authentication | undefined;
      port?: number | undefined;
    };
    ok: { job: JobId };
    no: RefusalCode;
  };
  /** `to`: a single host, or any node of a cluster; null: the first replica server, in another site if there is one. */
  enableReplication: {
    args: Flat<
      {
        vm: VmId;
        to: HostId | null;
        lun: LunId | null;
        excludedDisks: string[];
        start: boolean;
      } & GivenReplicaSettings
    >;
    ok: { job: JobId };
    no: RefusalCode;
  };
  /** `allDisks`: the disks that the replica lacks are copied, too. */
  configureVmReplication: {
    args: Flat<{ vm: VmId; allDisks?: boolean | undefined } & GivenReplicaSettings>;
    ok: { job: JobId };
    no: RefusalCode;
  };
  startTestFailover: { args: { vm: VmId; point: number }; ok: { job: JobId }; no: RefusalCode };
  plannedFailover: {
    args: { vm: VmId; shutDown: boolean; reverse: boolean; start: boolean };
    ok: { job: JobId };
    no: RefusalCode;
  };
  /** At the replica: unplanned, unless the primary was prepared. It is started, unless `start` is false. */
  failOverVm: {
    args: { vm: VmId; point: number; start?: boolean | undefined };
    ok: { job: JobId };
    no: RefusalCode;
  };
  /** `start`: also starts the first copy that follows an unplanned failover. */
  reverseVmReplication: { args: { vm: VmId; start: boolean }; ok: { job: JobId }; no: RefusalCode };
  startInitialReplication: {
    args: { vm: VmId; delayMs?: number | undefined; onMedia?: boolean | undefined };
    ok: { job: JobId };
    no: RefusalCode;
  };
  importInitialReplica: OnReplica;
  /** Without an end: at the primary if it works, else at the replica. */
  suspendVmReplication: AtEnd;
  /** Without an end: where it was paused. */
  resumeVmReplication: AtEnd;
  resyncVmReplication: OnReplica;
  /** Without an end: at both, and the other copy is deleted. */
  removeVmReplication: AtEnd;
  deleteOtherCopy: OnReplica;
  resetReplicaStatistics: OnReplica;
  expandReplica: OnReplica;
  startReplica: OnReplica;
  turnOffReplica: OnReplica;
  stopTestFailover: OnReplica;
  prepareFailover: OnReplica;
  cancelFailover: OnReplica;
  completeFailover: OnReplica;
  markAsReplica: OnReplica;
};

export type ReplicaQueries = {
  replica: { args: { vm: VmId }; answer: ReplicaReport | Refusal };
  replicaSettings: { args: { vm: VmId }; answer: ReplicaSettings | Refusal };
  /** These virtual machines, all failed over now and started. */
  replicaForecast: { args: ReplicaFailoverChoice; answer: ReplicaForecast | Refusal };
  /** Their replication to the host `to` or its cluster, after whatever the two ends still lack. */
  replicaSetup: { args: { vms: readonly VmId[]; to: HostId }; answer: ReplicaSetup | Refusal };
};
