/**
 * Ends cluster services and memberships (`Component`s) after a loss of quorum or of all members. The nodes retry after
 * a minute, and their virtual machines go down, except that from 2016 these are kept for a while (R-1354).
 */
import type { CauseId, ClusterId, ComponentId, NodeId } from '../../../domain/ids.ts';
import { listed } from '../../../domain/text/listed.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { readEach } from '../../kernel/small-tables.ts';
import { timingOf } from '../../kernel/timing.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { releaseLun, unmount } from '../../hardware/lun.ts';
import { componentsOf, isOf } from './component.ts';
import { hasUnmonitored, isolateAll, keepMachines } from './isolation.ts';
import { overtake } from '../groups/overtaken.ts';
import { isPending, setState } from '../resources/resource.ts';
import { clearGroup } from '../groups/takeover.ts';
import { endFailure } from '../quorum/witness.ts';

/** Lists a membership's nodes for a quorum event, because each side of a split has its own result. */
export const sideText = ({ nodes }: ReadWorld, members: readonly NodeId[]): string =>
  listed(members.map((id) => nodes[id].name));

/** Ends a membership that has lost quorum (event 1177), and immediately terminates the cluster service on every member. */
export const quorumLost = (
  ctx: Ctx,
  id: ComponentId,
  count: { votes: number; total: number; need: number },
  cause: CauseId,
): void => {
  const { cluster, members } = ctx.world.components[id];
  const data = { ...count, side: sideText(ctx.world, members) };
  const eventId = ctx.emit('quorumLost', { cluster, component: id }, { data, cause });
  // A member may already have died undetected.
  for (const node of members) if (isOf(ctx.world, node, id)) terminateService(ctx, node, eventId);
  endComponent(ctx, id, eventId);
};

/** Ends a membership. Another one that still awaits its quorum decision may continue as the cluster. */
export const endComponent = (ctx: Ctx, id: ComponentId, cause: CauseId): void => {
  const { cluster, members } = ctx.world.components[id];
  // Pruned nodes may not have stopped yet.
  for (const node of members) if (isOf(ctx.world, node, id)) terminateService(ctx, node, cause);
  ctx.remove('components', id);
  const { component, forced } = ctx.world.clusters[cluster];
  if (forced === id) ctx.edit('clusters', cluster).forced = null;
  if (component !== id) return;
  const others = componentsOf(ctx.world, cluster);
  // A membership with forced quorum continues as the cluster only if there is no other.
  const next = others.find((other) => other.id !== forced) ?? others[0];
  if (next === undefined) return clusterLost(ctx, cluster, cause);
  ctx.edit('clusters', cluster).component = next.id;
  if (next.id === forced)
    ctx.after(0, 'cluster.forcedCarriesOn', { cluster }, { class: PRIORITY.quorum, cause });
};

/** Cancels the pending resource operations of a node. An ownership change that was already written continues. */
export const stopWorkOn = (ctx: Ctx, node: NodeId): void => {
  const { groups } = ctx.world.clusters[ctx.world.nodes[node].cluster];
  for (const group of readEach(ctx.world.groups, groups)) {
    if (group.owner !== node) continue;
    for (const resource of group.resources)
      if (isPending(ctx.world.resources[resource].state)) ctx.edit('resources', resource).timer = null;
    if (group.work.kind !== 'changingOwner') ctx.edit('groups', group.id).timer = null;
  }
};

export type ServiceEnd = 'serviceStopped' | 'serviceDisowned';

/**
 * Terminates a node's cluster service and releases its cluster disks. The Service Control Manager restarts the service
 * after a minute.
 */
export const terminateService = (
  ctx: Ctx,
  id: NodeId,
  cause: CauseId,
  eventName: ServiceEnd = 'serviceStopped',
): void => {
  if (eventName === 'serviceStopped') keepMachines(ctx, id, false);
  // A node that keeps Unmonitored virtual machines restarts its service after a second instead, to rejoin quickly (R-1353).
  const wait = timingOf(ctx.world)[hasUnmonitored(ctx.world, id) ? 'joinPoll' : 'serviceRestart'];
  const host = ctx.world.nodes[id].host;
  const eventId = ctx.emit(eventName, { node: id, host }, { cause });
  const node = ctx.edit('nodes', id);
  node.hungUntil = null;
  node.leaving = null;
  node.phase = { kind: 'stopped', since: ctx.world.now, because: eventId, restartAt: ctx.world.now + wait };
  ctx.after(
    wait,
    'cluster.serviceStarts',
    { node: id },
    { class: PRIORITY.heartbeat, owner: { kind: 'nodes', id }, cause: eventId },
  );
  for (const lun of ctx.world.hosts[host].mounted.slice()) {
    // Unclustered LUNs stay mounted.
    if (ctx.world.luns[lun].cluster === null) continue;
    unmount(ctx, lun);
    // Another membership may already have taken the reservation (rule R-49).
    if (ctx.world.luns[lun].reservedBy === host) releaseLun(ctx, lun);
  }
  stopWorkOn(ctx, id);
};

/** Marks the cluster as down. Its groups go Offline and lose their owner, which is kept as `lastOwner`. */
const clusterLost = (ctx: Ctx, id: ClusterId, cause: CauseId): void => {
  const eventId = ctx.emit('clusterDown', { cluster: id }, { cause });
  const cluster = ctx.edit('clusters', id);
  cluster.component = null;
  cluster.downSince = ctx.world.now;
  cluster.downBecause = eventId;
  if (cluster.witness !== null) setState(ctx, cluster.witness, 'Offline', eventId);
  endFailure(ctx, id);
  isolateAll(ctx, id, eventId);
  for (const groupId of cluster.groups) {
    overtake(ctx, groupId, eventId);
    clearGroup(ctx, groupId, eventId);
    const group = ctx.edit('groups', groupId);
    if (group.owner !== null) group.lastOwner = group.owner;
    group.owner = null;
    group.stranded = false;
    group.because = eventId;
  }
  for (const nodeId of cluster.nodes) forgetContact(ctx, nodeId, eventId);
};

/** Resets a joining node, which has no cluster left to join and may now form one with others. */
const forgetContact = (ctx: Ctx, id: NodeId, cause: CauseId): void => {
  const { phase } = ctx.world.nodes[id];
  if (phase.kind !== 'joining') return;
  const node = ctx.edit('nodes', id);
  node.phase = { kind: 'joining', since: phase.since, contactAt: null, until: null };
  node.timer = null;
  ctx.after(0, 'cluster.lookForCluster', { node: id }, { class: PRIORITY.heartbeat, cause });
};
