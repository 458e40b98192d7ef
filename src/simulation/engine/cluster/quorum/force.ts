/** Force quorum: one node forms the cluster without a majority, and its database becomes authoritative. */
import type { CauseId, ClusterId, HostId, NodeId } from '../../../domain/ids.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { timingOf } from '../../kernel/timing.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { livingMembers, beginComponent } from '../membership/component.ts';
import { reweighForced } from './dynamic-quorum.ts';
import { watchForced } from '../membership/meeting.ts';
import { votesOf } from './quorum.ts';
import { hasConnectivity } from '../membership/routes.ts';
import { countSoon, leaveForming, takeCluster } from '../membership/service.ts';
import { failStart, isAuthenticated } from '../membership/start-failure.ts';
import { terminateService } from '../membership/stop.ts';

/**
 * Starts or restarts a node's service with forced quorum; other waiting nodes recount without it. Force overrides only
 * the vote count: a 2008 or 2008 R2 cluster still cannot form without a domain controller (event 1092).
 */
export const forceStart = (ctx: Ctx, id: NodeId, cause: CauseId): void => {
  const { cluster, host } = ctx.world.nodes[id];
  if (!isAuthenticated(ctx, id)) {
    failStart(ctx, id, 'formUnauthenticated', cause);
    return countSoon(ctx, cluster, cause);
  }
  const ms = timingOf(ctx.world).form;
  const eventId = ctx.emit(
    'quorumForced',
    { node: id, host, cluster },
    { data: { seconds: ms / 1_000 }, cause },
  );
  formIn(ctx, id, ms, eventId);
  countSoon(ctx, cluster, eventId);
};

const formIn = (ctx: Ctx, id: NodeId, ms: number, cause: CauseId): void => {
  const node = ctx.edit('nodes', id);
  node.phase = { kind: 'forming', since: ctx.world.now, until: ctx.world.now + ms, forced: true };
  ctx.after(
    ms,
    'cluster.forcedForms',
    { node: id, cluster: node.cluster },
    { class: PRIORITY.quorum, owner: { kind: 'nodes', id }, cause },
  );
};

/** Whether the running members have yet to take over this node's groups. */
const stillOwnsGroups = (world: ReadWorld, id: ClusterId, node: NodeId): boolean => {
  const { component, groups } = world.clusters[id];
  return component !== null && groups.some((group) => world.groups[group].owner === node);
};

/**
 * Rule: the forced node forms a cluster alone. If another membership has quorum, both run side by side and the forced
 * one gets no disks.
 */
export const forcedForms: Rule<'cluster' | 'node'> = (ctx, ids) => {
  const [id, node] = [ids.cluster, ids.node];
  const { host } = ctx.world.nodes[node];
  if (!hasConnectivity(ctx.world, node))
    return terminateService(ctx, node, ctx.emit('connectivityLost', { node, cluster: id }));
  if (stillOwnsGroups(ctx.world, id, node)) return formIn(ctx, node, timingOf(ctx.world).joinPoll, ctx.cause);
  const forced = beginComponent(ctx, id, [node]);
  const { component } = ctx.world.clusters[id];
  ctx.edit('clusters', id).forced = forced;
  if (component === null && reweighForced(ctx, id, forced)) leaveForming(ctx, id, ctx.cause);
  const { votes, total } = votesOf(ctx.world, id, [node], false);
  const eventId = ctx.emit('clusterForced', { cluster: id, node, host }, { data: { votes, total } });
  ctx.after(0, 'cluster.countAgain', { cluster: id }, { class: PRIORITY.quorum, cause: eventId });
  if (component === null) return takeCluster(ctx, id, forced, eventId);
  emitDisksDefended(ctx, id, node, eventId);
  watchForced(ctx, id, eventId);
};

/** Returns the name of the host's node if it is a member with quorum, and so defends its disk. */
const defender = (world: ReadWorld, id: ClusterId, host: HostId | null): string | null => {
  const { component } = world.clusters[id];
  const node = host === null ? null : world.hosts[host].node;
  return node !== null && livingMembers(world, component!).includes(node) ? world.nodes[node].name : null;
};

/**
 * Emits an event for each disk that the forced node fails to get, because a membership with quorum defends all its
 * disks (F-40).
 */
const emitDisksDefended = (ctx: Ctx, id: ClusterId, node: NodeId, cause: CauseId): void => {
  for (const group of ctx.world.clusters[id].groups)
    for (const resource of ctx.world.groups[group].resources) {
      const { lun } = ctx.world.resources[resource];
      const owner = lun === null ? null : defender(ctx.world, id, ctx.world.luns[lun].reservedBy);
      if (owner !== null) ctx.emit('forcedDiskDefended', { lun: lun!, node }, { data: { owner }, cause });
    }
};
