/** Reads the settings of clusters and guest clusters. */
import { DEFAULT_CROSS_SITE_HEARTBEAT } from '../../../domain/clusters/cluster-networks.ts';
import type { GuestCluster } from '../../../domain/clusters/guest-clusters.ts';
import type { Cluster } from '../../../domain/records/failover-cluster.ts';
import type { ScenarioCluster, ScenarioGuestCluster } from '../../../domain/scenario.ts';
import { VERSIONS } from '../../../domain/versions/versions.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { CLUSTER_FIELDS, GUEST_CLUSTER_FIELDS } from '../fields/clusters.ts';
import { copied } from '../fields/field.ts';
import { readReplicaServer } from './hardware.ts';
import { nameIn, nodeNames, unless, type Row } from './source.ts';

const readVotes = (world: World, { votes }: Cluster) =>
  votes && {
    dynamicQuorum: unless(true, votes.dynamicQuorum),
    nodesWithoutVote: unless([], nodeNames(world, votes.nodesWithoutVote)),
    lowerPriorityNode: nameIn(world.nodes, votes.lowerPriorityNode),
    preferredSite: nameIn(world.sites, votes.preferredSite),
  };

export const readCluster = (world: World, cluster: Cluster): Row<ScenarioCluster> => ({
  ...copied(cluster, CLUSTER_FIELDS),
  ...readVotes(world, cluster),
  ...cluster.resiliency,
  nodes: nodeNames(world, cluster.nodes),
  witness: nameIn(world.luns, cluster.witness && world.resources[cluster.witness].lun),
  share: cluster.quorumModel === 'NCM' ? undefined : cluster.share?.name,
  crossSite: unless(DEFAULT_CROSS_SITE_HEARTBEAT, cluster.crossSite),
  routeHistoryLength: unless(VERSIONS[cluster.os].routeHistory, cluster.routeHistoryLength),
  reserveNodes: unless(1, cluster.reserveNodes),
  proAutomation: unless('off', cluster.proAutomation),
  approvedLevel: unless(0, cluster.approvedLevel),
  replicaBroker: nameIn(world.groups, cluster.replicaBroker),
  replicaServer: readReplicaServer(world, cluster.replicaServer),
});

export const readGuestCluster = (world: World, cluster: GuestCluster): Row<ScenarioGuestCluster> => {
  const members = cluster.members.map(({ vm }) => world.vms[vm]);
  return {
    ...copied(cluster, GUEST_CLUSTER_FIELDS),
    members: members.map(({ name }) => name),
    lun: nameIn(world.luns, cluster.lun),
    keepApart: members.every(
      ({ group }) => !group || world.groups[group].antiAffinity.includes(cluster.name),
    ),
  };
};
