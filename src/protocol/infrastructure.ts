/** The commands that set up hosts, host groups and clusters, and the queries that go with them. */
import type { ClusterProposal } from '../domain/clusters/cluster-proposal.ts';
import type { ClusterId, HostId, JobId, NetworkId } from '../domain/ids.ts';
import type { HeartbeatSettings, InfrastructureArgs } from '../domain/hosts/infrastructure.ts';
import type { NetworkRole } from '../domain/records/hardware.ts';
import type { Refusal, RefusalCode } from '../domain/refusals.ts';
import type { ClusterIsDown } from './order-refusals.ts';
import type { SetupArgs } from '../domain/hosts/bare.ts';

type Unsettled = ClusterIsDown | 'quorum-undecided';

export type InfrastructureCommands = {
  installFeatures: { args: SetupArgs['installFeatures']; ok: { job: JobId }; no: RefusalCode };
  createVirtualSwitch: { args: SetupArgs['createVirtualSwitch']; ok: { job: JobId }; no: RefusalCode };
  startIscsiService: { args: SetupArgs['startIscsiService']; ok: { job: JobId }; no: RefusalCode };
  claimIscsiDisks: { args: SetupArgs['claimIscsiDisks']; ok: { job: JobId }; no: RefusalCode };
  connectIscsi: { args: SetupArgs['connectIscsi']; ok: { job: JobId }; no: RefusalCode };
  prepareDisk: { args: SetupArgs['prepareDisk']; ok: { job: JobId }; no: RefusalCode };
  /** Heartbeats that are missed from now on count by the new settings. */
  configureHeartbeat: {
    args: InfrastructureArgs['configureHeartbeat'];
    ok: { job: JobId };
    no: 'unknown-cluster' | Unsettled | 'amount-out-of-range' | 'same-heartbeat' | 'needs-later-version';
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
  /** It can be refused for whatever keeps a node from joining, or a LUN from becoming a witness. */
  createCluster: { args: InfrastructureArgs['createCluster']; ok: { job: JobId }; no: RefusalCode };
  /** It can be refused for whatever keeps a LUN from being created, too. */
  createGuestCluster: { args: InfrastructureArgs['createGuestCluster']; ok: { job: JobId }; no: RefusalCode };
  addHost: {
    args: InfrastructureArgs['addHost'];
    ok: { job: JobId };
    no:
      | 'unknown-host'
      | 'unknown-network'
      | 'unknown-host-group'
      | 'computer-name-taken'
      | 'datacenter-full'
      | 'amount-out-of-range';
  };
  addHostAdapter: {
    args: InfrastructureArgs['addHostAdapter'];
    ok: { job: JobId };
    no:
      | 'unknown-host'
      | 'unknown-network'
      | 'no-network-for-guests'
      | 'adapters-not-listed'
      | 'too-many-adapters'
      | 'adapter-without-iscsi'
      | 'adapter-without-link';
  };
  removeHost: {
    args: InfrastructureArgs['removeHost'];
    ok: { job: JobId };
    no: 'unknown-host' | 'host-is-node' | 'host-has-machines' | 'host-is-busy' | 'only-host';
  };
  createHostGroup: {
    args: InfrastructureArgs['createHostGroup'];
    ok: { job: JobId };
    no: 'unknown-host-group' | 'host-group-name-taken' | 'datacenter-full';
  };
  renameHostGroup: {
    args: InfrastructureArgs['renameHostGroup'];
    ok: { job: JobId };
    no: 'unknown-host-group' | 'host-group-name-taken';
  };
  deleteHostGroup: {
    args: InfrastructureArgs['deleteHostGroup'];
    ok: { job: JobId };
    no: 'unknown-host-group' | 'host-group-not-empty';
  };
  moveHost: {
    args: InfrastructureArgs['moveHost'];
    ok: { job: JobId };
    no: 'unknown-host' | 'unknown-host-group' | 'node-moves-with-cluster' | 'same-host-group';
  };
  moveCluster: {
    args: InfrastructureArgs['moveCluster'];
    ok: { job: JobId };
    no: 'unknown-cluster' | 'unknown-host-group' | 'same-host-group';
  };
};

/** An answer of null means that there is no such object. */
export type InfrastructureQueries = {
  /** Refused if these hosts cannot be nodes at all. */
  clusterProposal: { args: { nodes: HostId[] }; answer: ClusterProposal | Refusal };
  heartbeat: { args: { cluster: ClusterId }; answer: HeartbeatSettings | null };
  networkRole: { args: { network: NetworkId }; answer: { role: NetworkRole } | null };
};
