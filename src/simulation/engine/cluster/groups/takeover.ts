/** Takes over groups whose owner is gone: after a node loss that keeps quorum, and when a cluster forms. */
import type { CauseId, ClusterId, GroupId, NodeId } from '../../../domain/ids.ts';
import { priorityOf } from '../../../domain/roles/settings.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { isEligible, targetAfterNodeLoss } from './failover-policy.ts';
import { changeOwner, fallbackOwnerOf, leaveOffline, settleGroup, strand } from './group.ts';
import { stopWaitingFor, waitsForOwner } from '../membership/isolation.ts';
import { endQuarantine } from '../membership/quarantine.ts';
import { placedIn, setState } from '../resources/resource.ts';
import { takeFreeMemory, freeMemoryIn, type FreeMemoryByNode } from './failover-memory.ts';
import { returnToRunningNode } from './stray.ts';

/** Cluster Group first, Available Storage second, then by priority and by group number (R-79, R-1681). */
const inOrder = (world: ReadWorld, cluster: ClusterId): GroupId[] => {
  const rank = { core: 0, storage: 1, csv: 2, vm: 3, broker: 3 };
  return world.clusters[cluster].groups
    .map((id) => world.groups[id])
    .sort((a, b) => rank[a.kind] - rank[b.kind] || priorityOf(b) - priorityOf(a))
    .map(({ id }) => id);
};

/** Lifts the quarantine and isolation that another partition imposed on these members, because they now are the cluster. */
const liftRestrictions = (
  ctx: Ctx,
  cluster: ClusterId,
  members: readonly NodeId[],
  reason: 'nodeLoss' | 'clusterStart',
  cause: CauseId,
): void => {
  for (const node of ctx.world.clusters[cluster].nodes) {
    const { isolation, quarantine } = ctx.world.nodes[node];
    const isMember = members.includes(node);
    if (isMember && (reason === 'clusterStart' || quarantine?.drained === undefined))
      endQuarantine(ctx, node, 'the cluster runs on this node', cause);
    if (isolation && reason === 'clusterStart') ctx.edit('nodes', node).isolation = null;
    else if (isolation && isMember)
      ctx.after(0, 'cluster.isolatedReturns', { node }, { class: PRIORITY.quorum, cause });
  }
};

/**
 * Takes over every group whose owner is not a member, or all groups when a cluster forms. The takeovers run in
 * parallel; their order only affects placement. Returns the node that owns or will own the Cluster Group.
 */
export const takeOver = (
  ctx: Ctx,
  cluster: ClusterId,
  reason: 'nodeLoss' | 'clusterStart',
  cause: CauseId,
): NodeId | null => {
  const { component, coreGroup } = ctx.world.clusters[cluster];
  const { members } = ctx.world.components[component!];
  liftRestrictions(ctx, cluster, members, reason, cause);
  const freeMemory = freeMemoryIn(ctx.world, cluster);
  for (const id of inOrder(ctx.world, cluster)) {
    const { owner, stranded, work } = ctx.world.groups[id];
    // A forming node has just started its service, so groups that a forced cluster assigned to it are not Online there
    // (F-40).
    if (reason === 'nodeLoss' && owner !== null && (members.includes(owner) || waitsForOwner(ctx, id, cause)))
      continue;
    // The owner was lost during the ownership change, but the target can still take the group.
    if (owner === null && work.kind === 'changingOwner' && members.includes(work.to)) continue;
    if (stranded) ctx.edit('groups', id).stranded = false;
    takeOne(ctx, id, reason, cause, { room: freeMemory });
  }
  const { owner, work } = ctx.world.groups[coreGroup];
  // If the target is no longer a member, the owner is returned instead.
  return work.kind === 'changingOwner' && members.includes(work.to) ? work.to : owner;
};

/** Returns the end of the text "NODE1 took over SQL01". When a cluster forms, the new owner is often the previous one. */
const previousOwnerText = (world: ReadWorld, before: NodeId | null, to: NodeId): string => {
  if (before === null) return '';
  return before === to ? ', which it had owned before' : ` from ${world.nodes[before].name}`;
};

/**
 * Takes over one group. `home` is its isolated owner, which has rejoined. `room` is the free memory per node, shared by
 * all groups of a takeover and updated here.
 */
export const takeOne = (
  ctx: Ctx,
  id: GroupId,
  reason: 'nodeLoss' | 'clusterStart',
  cause: CauseId,
  {
    home,
    room = freeMemoryIn(ctx.world, ctx.world.groups[id].cluster),
  }: { home?: NodeId; room?: FreeMemoryByNode | null } = {},
): void => {
  stopWaitingFor(ctx, id, cause);
  if (returnToRunningNode(ctx, id, cause)) return;
  clearGroup(ctx, id, cause);
  const group = ctx.edit('groups', id);
  if (group.owner !== null) group.lastOwner = group.owner;
  group.owner = null;
  const starts = reason === 'nodeLoss' || (group.persistent && group.role?.priority !== 'none');
  const stays = home !== undefined && isEligible(ctx.world, id, home);
  const to =
    (stays ? home : choose(ctx, id, reason, room)) ??
    (starts ? null : fallbackOwnerOf(ctx.world, group.cluster));
  if (to === null) return strand(ctx, id, reason, cause);
  const data = { from: previousOwnerText(ctx.world, group.lastOwner, to) };
  const eventId = ctx.emit('groupTakenOver', { group: id, node: to }, { data, cause });
  group.because = eventId;
  if (!starts) {
    group.owner = to;
    group.lastOwner = to;
    return leaveOffline(ctx, id, eventId);
  }
  if (room !== null) takeFreeMemory(ctx.world, room, id, to);
  changeOwner(ctx, id, to, reason, eventId);
};

/**
 * Chooses a group's new owner. The Cluster Group goes only to a responsive node, preferably one that reaches the
 * witness.
 */
const choose = (
  ctx: Ctx,
  id: GroupId,
  reason: 'nodeLoss' | 'clusterStart',
  freeMemory: FreeMemoryByNode | null,
): NodeId | null => {
  const { kind, cluster, lastOwner } = ctx.world.groups[id];
  const returns = reason === 'clusterStart' && lastOwner !== null && isEligible(ctx.world, id, lastOwner);
  const to = returns ? lastOwner : targetAfterNodeLoss(ctx, id, freeMemory);
  return kind === 'core' ? fallbackOwnerOf(ctx.world, cluster, to) : to;
};

/** Resets a group whose owner was lost: resources go Offline, pending work is dropped, and the episode ends. */
export const clearGroup = (ctx: Ctx, id: GroupId, cause: CauseId): void => {
  for (const resource of placedIn(ctx.world, ctx.world.groups[id])) {
    if (resource.state !== 'Offline') setState(ctx, resource.id, 'Offline', cause);
    if (resource.restartTimes.length > 0) ctx.edit('resources', resource.id).restartTimes = [];
  }
  settleGroup(ctx, id);
  const group = ctx.edit('groups', id);
  group.heldFailure = null;
  group.retryAt = null;
};
