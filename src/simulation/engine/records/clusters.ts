/** Factories for cluster, node and membership records. */
import { DEFAULT_CROSS_SITE_HEARTBEAT } from '../../domain/clusters/cluster-networks.ts';
import type { Cluster, Component, Node } from '../../domain/records/failover-cluster.ts';
import type { RecordInput } from '../../domain/records/record-input.ts';
import { can, VERSIONS } from '../../domain/versions/versions.ts';

type ClusterFields = 'id' | 'name' | 'os' | 'quorumModel' | 'nodes' | 'coreGroup' | 'component';

export const newCluster = (
  input: RecordInput<Cluster, ClusterFields | 'networks' | 'heartbeat' | 'randomizeOwners'>,
): Cluster => ({
  id: input.id,
  name: input.name,
  os: input.os,
  mixedSince: input.mixedSince ?? undefined,
  poolOs: input.poolOs ?? undefined,
  quorumModel: input.quorumModel,
  nodes: input.nodes,
  ...(input.votes && { votes: input.votes }),
  groups: input.groups ?? [],
  coreGroup: input.coreGroup,
  witness: input.witness ?? null,
  share: input.share ?? null,
  witnessAnswerMs: input.witnessAnswerMs ?? 0,
  witnessFailure: input.witnessFailure ?? null,
  approvedLevel: input.approvedLevel ?? 0,
  updateRun: input.updateRun ?? null,
  roleSettings: input.roleSettings ?? undefined,
  roleChecks: input.roleChecks ?? undefined,
  proAutomation: input.proAutomation ?? 'off',
  proIsWatching: input.proIsWatching ?? false,
  volumes: input.volumes ?? [],
  networks: input.networks,
  networkTroubles: input.networkTroubles ?? [],
  heartbeat: input.heartbeat,
  crossSubnet: input.crossSubnet ?? { delayMs: 1_000, threshold: 5 },
  // These are present from the start if the version has them, because field order is part of the state hash.
  ...(can(input.os, 'siteAwareness') && {
    crossSite: input.crossSite ?? { ...DEFAULT_CROSS_SITE_HEARTBEAT },
  }),
  ...(can(input.os, 'routeHistory') && {
    routeHistoryLength: input.routeHistoryLength ?? VERSIONS[input.os].routeHistory,
  }),
  randomizeOwners: input.randomizeOwners,
  resiliency: input.resiliency ?? undefined,
  replicaBroker: input.replicaBroker ?? undefined,
  replicaServer: input.replicaServer ?? undefined,
  reserveNodes: input.reserveNodes ?? 1,
  component: input.component,
  forced: input.forced ?? null,
  dbEpoch: input.dbEpoch ?? 1,
  witnessEpoch: input.witnessEpoch ?? 1,
  downSince: input.downSince ?? null,
  downBecause: input.downBecause ?? 0,
  formWait: input.formWait ?? null,
  epoch: input.epoch ?? 1,
  timer: input.timer ?? null,
});

export const newNode = (
  input: RecordInput<Node, 'id' | 'number' | 'name' | 'host' | 'cluster' | 'phase'>,
): Node => ({
  id: input.id,
  number: input.number,
  name: input.name,
  host: input.host,
  cluster: input.cluster,
  phase: input.phase,
  dbEpoch: input.dbEpoch ?? 1,
  paused: input.paused ?? false,
  pausedSince: input.pausedSince ?? null,
  hungUntil: input.hungUntil ?? null,
  isolation: input.isolation,
  quarantine: input.quarantine,
  lostAt: input.lostAt ?? undefined,
  leaving: input.leaving ?? null,
  timer: input.timer ?? null,
});

export const newComponent = (input: RecordInput<Component, 'id' | 'cluster' | 'members'>): Component => ({
  id: input.id,
  cluster: input.cluster,
  members: input.members,
  silences: input.silences ?? [],
  lost: input.lost ?? [],
  phase: input.phase ?? { kind: 'stable' },
  epoch: input.epoch ?? 1,
  timer: input.timer ?? null,
});
