/** How clusters react to changes in links, switches and network paths. */
import type { CauseId, ClusterId, Ids, NodeId } from '../../../domain/ids.ts';
import { carries } from '../../hardware/network.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { componentsOf } from './component.ts';
import { watchForced } from './meeting.ts';
import { endService } from './membership.ts';
import { refreshNetworkProblems } from './network-problems.ts';
import { hasConnectivity, linksChangedAt } from './routes.ts';
import { rediscoverCluster } from './service.ts';
import { refreshSilences } from './silence.ts';

/** How long a cluster service tolerates having no link at all (rule R-10). */
const WITHOUT_LINKS_MS = 1_000;

/** The clusters that a host, or a network, is part of. */
export const clustersOn = (world: ReadWorld, { host, network }: Ids): ClusterId[] => {
  if (host !== undefined) {
    const { cluster } = world.hosts[host];
    return cluster === null ? [] : [cluster];
  }
  return Object.values(world.clusters)
    .filter(({ networks }) => networks.includes(network!))
    .map(({ id }) => id);
};

/** Rule: updates the affected clusters after a route between hosts was lost or restored. */
export const routesChange: Rule = (ctx, ids) => {
  for (const cluster of clustersOn(ctx.world, ids)) {
    refreshNetworkProblems(ctx, cluster);
    for (const { id } of componentsOf(ctx.world, cluster)) refreshSilences(ctx, id, ids.host);
    for (const node of ctx.world.clusters[cluster].nodes) watchLinks(ctx, node);
    rediscoverCluster(ctx, cluster, ctx.cause);
    watchForced(ctx, cluster, ctx.cause);
  }
};

const watchLinks = (ctx: Ctx, node: NodeId): void => {
  const { phase, host } = ctx.world.nodes[node];
  if (phase.kind !== 'active' || linksChangedAt(ctx.world, host) !== ctx.world.now) return;
  if (!hasConnectivity(ctx.world, node))
    ctx.after(WITHOUT_LINKS_MS, 'cluster.connectivityGone', { node }, { class: PRIORITY.heartbeat });
};

/**
 * Rule: stops the cluster service of a node whose cluster links have all stayed down (rule R-10). The node logs event
 * 1554 instead of a loss of quorum.
 */
export const connectivityGone: Rule<'node'> = (ctx, ids) => {
  const node = ids.node;
  if (ctx.world.nodes[node] === undefined) return;
  const { phase, host, cluster } = ctx.world.nodes[node];
  if (phase.kind !== 'active' || hasConnectivity(ctx.world, node)) return;
  if (linksChangedAt(ctx.world, host) !== ctx.world.now - WITHOUT_LINKS_MS) return;
  const cause = emitDisabledNetworks(ctx, node);
  endService(ctx, node, ctx.emit('connectivityLost', { node, cluster }, { cause }));
};

/** Rule: all peers have declared a node down. If its service still runs, checks whether only disabled networks reach it. */
export const nodeUnheard: Rule<'node'> = (ctx, ids) => {
  if (ctx.world.nodes[ids.node]?.phase.kind === 'active') emitDisabledNetworks(ctx, ids.node);
};

/** Emits event 1569 if other nodes are reachable over networks that the cluster may not use. */
const emitDisabledNetworks = (ctx: Ctx, node: NodeId): CauseId => {
  const networks = disabledLeft(ctx.world, node);
  const { cluster } = ctx.world.nodes[node];
  return networks === ''
    ? ctx.cause
    : ctx.emit('onlyDisabledLeft', { node, cluster }, { data: { networks } });
};

/** Lists the networks with role 0 that still connect a node to another, except virtual machine networks. */
const disabledLeft = (world: ReadWorld, id: NodeId): string => {
  const { host, cluster } = world.nodes[id];
  const { nodes, networks } = world.clusters[cluster];
  return networks
    .map((network) => world.networks[network])
    .filter(({ role, purpose }) => role === 0 && purpose !== 'guest')
    .filter((network) =>
      nodes.some((other) => other !== id && carries(world, host, world.nodes[other].host, network.id)),
    )
    .map(({ name }) => name)
    .join(', ');
};
