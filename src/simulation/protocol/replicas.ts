/** The queries of Hyper-V Replica. */
import type { HostId, VmId } from '../domain/ids.ts';
import type { Refusal } from '../domain/refusals.ts';
import type {
  ReplicaFailoverChoice,
  ReplicaForecast,
  ReplicaReport,
  ReplicaSettings,
  ReplicaSetup,
} from '../domain/replica/replica.ts';

export type ReplicaQueries = {
  replica: { args: { vm: VmId }; answer: ReplicaReport | Refusal };
  replicaSettings: { args: { vm: VmId }; answer: ReplicaSettings | Refusal };
  /** If all these virtual machines were failed over and started now. */
  replicaForecast: { args: ReplicaFailoverChoice; answer: ReplicaForecast | Refusal };
  /** Their replication to the host `to` or its cluster, after any setup that the two ends still need. */
  replicaSetup: { args: { vms: readonly VmId[]; to: HostId }; answer: ReplicaSetup | Refusal };
};
