/** The votes with which a cluster of Windows Server 2012 R2 or later begins. */
import type { ClusterId, NodeId } from '../../domain/ids.ts';
import { can } from '../../domain/versions/versions.ts';
import type { NamedVotes } from '../../domain/clusters/votes.ts';
import { dueWeights } from '../cluster/quorum/weights.ts';
import type { World } from '../kernel/world.ts';
import { newCluster } from '../records/clusters.ts';

/** Nodes that are off count as stopped cleanly. */
export const addVotes = (world: World, id: ClusterId, input: NamedVotes): void => {
  const cluster = world.clusters[id];
  if (!can(cluster.os, 'dynamicQuorum')) return;
  const named = (names: readonly unknown[]): NodeId[] =>
    cluster.nodes.filter((node) => names.includes(world.nodes[node].name));
  const votes = {
    dynamicQuorum: input.dynamicQuorum ?? true,
    nodesWithoutVote: named(input.nodesWithoutVote ?? []),
    lowerPriorityNode: named([input.lowerPriorityNode]).at(0) ?? null,
    preferredSite: Object.values(world.sites).find(({ name }) => name === input.preferredSite)?.id ?? null,
    voters: [...cluster.nodes],
    witnessVotes: cluster.witness !== null,
    lookAt: null,
    refusedAt: null,
  };
  // The state hash depends on the order of the fields, which must be that of a stored cluster.
  world.clusters[id] = newCluster({
    ...cluster,
    votes: { ...votes, ...dueWeights(world, { ...cluster, votes }) },
  });
};
