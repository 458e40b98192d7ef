/** Quarantines a node that is lost repeatedly, which keeps it out of the cluster for a while (R-1356, R-1358). */
import { timeText } from '../../../domain/text/clock-text.ts';
import { clusterResiliency } from '../../../domain/clusters/resiliency.ts';
import { HOUR, SECOND } from '../../../domain/units.ts';
import type { ReadWorld, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { endQuarantine, turnAway } from './quarantine.ts';

/** Whether another node may be quarantined. The limit is a quarter of the nodes, but at least one. */
const canQuarantineMore = (world: ReadWorld, { nodes }: ReadWorld['clusters'][string]): boolean =>
  nodes.filter((node) => world.nodes[node].quarantine).length < Math.max(1, Math.floor(nodes.length / 4));

/**
 * Rule: counts the unexpected loss of a node that the members with quorum have removed. Quarantines the node if its
 * losses within an hour reach the threshold.
 */
export const nodeWasLost: Rule<'node'> = (ctx, ids) => {
  const { world } = ctx;
  if (!Object.hasOwn(world.nodes, ids.node) || world.nodes[ids.node].quarantine) return;
  const node = ctx.edit('nodes', ids.node);
  const cluster = world.clusters[node.cluster];
  const { quarantineThreshold, quarantineSeconds } = clusterResiliency(cluster);
  node.lostAt = [...(node.lostAt ?? []).filter((at) => at > world.now - HOUR), world.now];
  if (node.lostAt.length < quarantineThreshold || !canQuarantineMore(world, cluster)) return;
  const ms = quarantineSeconds * SECOND;
  const until = world.now + ms;
  const data = { time: timeText(world.datacenter.startsAt, until), times: node.lostAt.length };
  const because = ctx.emit('nodeQuarantined', { node: node.id, cluster: cluster.id }, { data });
  ctx.emit('quarantineAnnounced', { node: node.id }, { data, cause: because });
  node.quarantine = { until, because };
  ctx.after(ms, 'cluster.quarantineEnds', { node: node.id }, { class: PRIORITY.heartbeat, cause: because });
  if (node.phase.kind === 'joining') turnAway(ctx, node.id, because);
};

/** Rule: a node's quarantine expires, and its cluster service starts if the host is on. */
export const quarantineEnds: Rule<'node'> = (ctx, ids) => {
  const node = ctx.world.nodes[ids.node];
  if (node?.quarantine?.until !== ctx.world.now) return;
  const cause = endQuarantine(ctx, node.id, 'its time is over', ctx.cause);
  if (ctx.world.hosts[node.host].power.kind === 'on')
    ctx.after(0, 'cluster.serviceStarts', { node: node.id }, { class: PRIORITY.heartbeat, cause });
};
