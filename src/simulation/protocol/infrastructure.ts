/** The queries that prepare a new cluster, or read the settings of a cluster or network. */
import type { HeartbeatSettings } from '../domain/clusters/cluster-networks.ts';
import type { ClusterProposal } from '../domain/clusters/cluster-proposal.ts';
import type { ClusterId, HostId, NetworkId } from '../domain/ids.ts';
import type { NetworkRole } from '../domain/records/hardware.ts';
import type { Refusal } from '../domain/refusals.ts';

/** An answer of null means that there is no such object. */
export type InfrastructureQueries = {
  /** Refused if these hosts cannot be nodes at all. */
  clusterProposal: { args: { nodes: HostId[] }; answer: ClusterProposal | Refusal };
  heartbeat: { args: { cluster: ClusterId }; answer: HeartbeatSettings | null };
  networkRole: { args: { network: NetworkId }; answer: { role: NetworkRole } | null };
};
