/** The commands that set up hosts, host groups and clusters, and the queries that go with them. */
import type { ClusterId, JobId, NetworkId } from '../domain/ids.ts';
import type { HeartbeatSettings, InfrastructureArgs } from '../domain/infrastructure.ts';
import type { NetworkRole } from '../domain/records/hardware.ts';
import type { ClusterIsDown } from './order-refusals.ts';

type Unsettled = ClusterIsDown | 'quorum-undecided';

export type InfrastructureCommands = {
  /** Heartbeats that are missed from now on count by the new settings. */
  configureHeartbeat: {
    args: InfrastructureArgs['configureHeartbeat'];
    ok: { job: JobId };
    no: 'unknown-cluster' | Unsettled | 'amount-out-of-range' | 'same-heartbeat';
  };
  /** For every cluster that has a node on the network. */
  changeNetworkRole: {
    args: InfrastructureArgs['changeNetworkRole'];
    ok: { job: JobId };
    no:
      | 'unknown-network'
      | Unsettled
      | 'same-network-role'
      | 'network-for-guests'
      | 'network-has-address'
      | 'last-cluster-network';
  };
};

/** An answer of null means that there is no such object. */
export type InfrastructureQueries = {
  heartbeat: { args: { cluster: ClusterId }; answer: HeartbeatSettings | null };
  networkRole: { args: { network: NetworkId }; answer: { role: NetworkRole } | null };
};
