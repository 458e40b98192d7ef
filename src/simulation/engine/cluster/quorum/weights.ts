/** Which nodes have a vote now, and whether the witness has one (R-1320 to R-1325). */
import type { CauseId, ClusterId, NodeId } from '../../../domain/ids.ts';
import type { WitnessView } from '../../../domain/clusters/quorum.ts';
import { dynamicWeights, hasAssignedVote, type DynamicWeights } from '../../../domain/clusters/votes.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';

type Cluster = ReadWorld['clusters'][string];
type WitnessState = WitnessView['state'];

/**
 * Returns the node that gives up its vote to keep the total odd: the one that an administrator named, else one outside
 * the preferred site (R-1325). Where Windows picks at random, this takes the highest node number.
 */
const losesTie = (world: ReadWorld, { votes }: Cluster, up: readonly NodeId[]): NodeId => {
  const { lowerPriorityNode, preferredSite } = votes!;
  const isOutside = (node: NodeId) => world.hosts[world.nodes[node].host].site !== preferredSite;
  return up.find((node) => node === lowerPriorityNode) ?? up.findLast(isOutside) ?? up.at(-1)!;
};

/**
 * Returns which nodes should have a vote with these members, and whether the witness should. For a cluster without a
 * witness, pass `failed`.
 */
export const weigh = (
  world: ReadWorld,
  cluster: Cluster,
  members: readonly NodeId[],
  witness: WitnessState,
): DynamicWeights => {
  const { quorumModel, nodes } = cluster;
  const votes = cluster.votes!;
  if (quorumModel === 'DO') return { voters: [...nodes], witnessVotes: true };
  const assigned = nodes.filter((node) => hasAssignedVote(cluster, node));
  if (!votes.dynamicQuorum) return { voters: assigned, witnessVotes: quorumModel !== 'NM' };
  return dynamicWeights({ quorumModel, nodes: assigned, votes }, members, witness, (up) =>
    losesTie(world, cluster, up),
  );
};

/**
 * Returns the witness's state for recalculating the votes. It is `failed`, and gets no vote, from a failure until it is
 * Online again or claimed. A witness that is being claimed stays in the total (R-1321).
 */
export const witnessState = (world: ReadWorld, { witness, witnessFailure }: Cluster): WitnessState => {
  if (witness === null || witnessFailure !== null) return 'failed';
  return world.resources[witness].state === 'Online' ? 'online' : 'claiming';
};

/**
 * Returns the votes that a running cluster should have. With forced quorum, they are calculated as if all nodes were
 * members, so that only a majority of all nodes ends the forced state.
 */
export const dueWeights = (
  world: ReadWorld,
  cluster: Cluster,
  witness: WitnessState = witnessState(world, cluster),
): DynamicWeights => {
  const { component, forced, nodes, quorumModel } = cluster;
  return component === forced
    ? weigh(world, cluster, nodes, quorumModel === 'NM' ? 'failed' : 'claiming')
    : weigh(world, cluster, world.components[component!].members, witness);
};

/** Updates the votes without an event, for a configuration change whose own event reports the count. */
export const setWeights = (ctx: Ctx, id: ClusterId): void => {
  const cluster = ctx.world.clusters[id];
  if (cluster.votes === undefined) return;
  Object.assign(ctx.edit('clusters', id).votes!, dueWeights(ctx.world, cluster));
};

/** Schedules a recalculation after all quorum decisions of this instant, which still use the old votes. */
export const reweighSoon = (ctx: Ctx, cluster: ClusterId, cause: CauseId): void => {
  if (ctx.world.clusters[cluster].votes !== undefined)
    ctx.after(0, 'cluster.recalculateVotes', { cluster }, { class: PRIORITY.storage, cause });
};
