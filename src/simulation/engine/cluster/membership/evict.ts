/** Evicts a node: its groups move first, then it is removed from the configuration. */
import { abandon } from './isolation-end.ts';
import type { CauseId, ClusterId, NodeId } from '../../../domain/ids.ts';
import type { Ctx, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { adviseQuorum } from '../quorum/advice.ts';
import { componentsOf } from './component.ts';
import { writeDatabase } from '../quorum/database.ts';
import { trimToBudget } from '../groups/failover-budget.ts';
import { votesOf } from '../quorum/quorum.ts';
import { rediscoverCluster } from './service.ts';
import { adoptShutdownTimeout } from './shutdown-timeout.ts';
import { setWeights } from '../quorum/weights.ts';
import { DEFAULT_OS } from '../../../domain/versions/cluster-os.ts';
import { keepVmVersions, localVmsOf, versionOn } from '../../hardware/version.ts';

/**
 * Removes an evicted node from the vote settings. If no remaining node has an assigned vote, all of them get one,
 * because a cluster without votes could never run.
 */
const forgetVote = (ctx: Ctx, id: ClusterId, gone: NodeId): void => {
  const { votes, nodes, component } = ctx.edit('clusters', id);
  if (votes === undefined) return;
  const without = votes.nodesWithoutVote.filter((node) => node !== gone);
  votes.nodesWithoutVote = without.length < nodes.length ? without : [];
  if (votes.lowerPriorityNode === gone) votes.lowerPriorityNode = null;
  if (component !== null) return setWeights(ctx, id);
  const voters = votes.voters.filter((node) => node !== gone);
  votes.voters = voters.length > 0 ? voters : nodes.filter((node) => !votes.nodesWithoutVote.includes(node));
};

/** Removes all references to an evicted node from groups and resources. */
const forgetOwner = (ctx: Ctx, cluster: ClusterId, gone: NodeId): void => {
  const without = (nodes: readonly NodeId[]) => nodes.filter((node) => node !== gone);
  for (const id of ctx.world.clusters[cluster].groups) {
    const { preferredOwners, tried, lastOwner, cameFrom, resources } = ctx.world.groups[id];
    if ([...preferredOwners, ...tried, lastOwner, cameFrom].includes(gone)) {
      const group = ctx.edit('groups', id);
      group.preferredOwners = without(preferredOwners);
      group.tried = without(tried);
      if (lastOwner === gone) group.lastOwner = group.owner;
      if (cameFrom === gone) group.cameFrom = null;
    }
    for (const resource of resources) {
      const { possibleOwners } = ctx.world.resources[resource];
      if (possibleOwners?.includes(gone))
        ctx.edit('resources', resource).possibleOwners = without(possibleOwners);
    }
  }
};

/**
 * Removes a node from the configuration (event 1011, R-305). The configuration determines the votes, so their total
 * changes immediately (I-11).
 */
const removeNode = (ctx: Ctx, id: NodeId, cause: CauseId): void => {
  const { host: hostId, cluster: clusterId } = ctx.world.nodes[id];
  abandon(ctx, id, cause);
  forgetOwner(ctx, clusterId, id);
  const cluster = ctx.edit('clusters', clusterId);
  cluster.nodes = cluster.nodes.filter((node) => node !== id);
  // By default, a group may fail over once per other node in each period, so the limit drops by one.
  for (const group of cluster.groups) trimToBudget(ctx, group);
  cluster.networkTroubles = cluster.networkTroubles.filter(({ node }) => node !== id);
  if (cluster.witnessFailure !== null)
    cluster.witnessFailure.tried = cluster.witnessFailure.tried.filter((node) => node !== id);
  cluster.epoch += 1;
  // Removes the node from every membership, including cut-off ones, so that they have the new configuration when they
  // rejoin.
  for (const { id: component, members, lost } of componentsOf(ctx.world, clusterId)) {
    if (!members.includes(id) && !lost.includes(id)) continue;
    const edited = ctx.edit('components', component);
    edited.members = members.filter((node) => node !== id);
    edited.lost = lost.filter((node) => node !== id);
    for (const silence of edited.silences) silence.by = silence.by.filter((node) => node !== id);
    edited.silences = edited.silences.filter(({ node, by }) => node !== id && by.length > 0);
  }
  const host = ctx.edit('hosts', hostId);
  host.node = null;
  host.cluster = null;
  // The host keeps its cluster's Windows version. A standalone host without `os` runs the default version.
  if (cluster.os !== DEFAULT_OS) host.os ??= cluster.os;
  keepVmVersions(ctx, localVmsOf(ctx.world, hostId), cluster.os, versionOn(ctx.world, hostId));
  adoptShutdownTimeout(host, null);
  ctx.remove('nodes', id);
  forgetVote(ctx, clusterId, id);
  const { total, need } = votesOf(ctx.world, clusterId, [], false);
  const eventId = ctx.emit(
    'nodeEvicted',
    { host: hostId, cluster: clusterId },
    // Older events refer to the node by its id. From here on, only this event links that id to the host.
    { data: { total, need, node: id }, cause },
  );
  adviseQuorum(ctx, clusterId, eventId);
  writeDatabase(ctx, clusterId, eventId);
  ctx.after(0, 'cluster.countAgain', { cluster: clusterId }, { class: PRIORITY.quorum, cause: eventId });
  rediscoverCluster(ctx, clusterId, eventId);
};

/** Rule: removes a stopped node, after all subscribers have handled its departure. */
export const removeEvictedNode: Rule<'node'> = (ctx, ids) => {
  if (ctx.world.nodes[ids.node]?.phase.kind === 'stopped') removeNode(ctx, ids.node, ctx.cause);
};
