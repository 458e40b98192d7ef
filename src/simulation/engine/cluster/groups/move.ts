/** Planned moves of whole groups: by an administrator, because the owner is leaving, or for failback. */
import type { CauseId, GroupId, NodeId } from '../../../domain/ids.ts';
import { mount, reserve, unmount } from '../../hardware/lun.ts';
import type { Ctx } from '../../kernel/context.ts';
import { beginOffline, changeOwner, settleGroup, noteLeaving } from './group.ts';
import { placedIn } from '../resources/resource.ts';

/**
 * Begins a planned move (rule R-88). Each resource returns to its previous state, except that a Failed one is brought
 * Online. A group that is entirely Offline only changes its owner.
 */
export const beginMove = (
  ctx: Ctx,
  id: GroupId,
  to: NodeId,
  reason: 'move' | 'leave' | 'failback',
  cause: CauseId,
): void => {
  const group = ctx.edit('groups', id);
  const idle = placedIn(ctx.world, group).every(({ state }) => state === 'Offline');
  const from = ctx.world.nodes[group.owner!].name;
  const eventName = reason === 'failback' ? 'groupFailingBack' : 'groupMoving';
  const eventId = ctx.emit(eventName, { group: id, node: to }, { data: { from }, cause });
  group.tried = [];
  group.retryAt = null;
  group.cameFrom = reason === 'leave' ? null : group.owner;
  if (idle) changeOwner(ctx, id, to, 'idleMove', eventId);
  else beginOffline(ctx, id, to, reason, eventId);
};

/** Completes a live migration: the target becomes the owner instantly, and all resources stay Online. */
export const handOver = (ctx: Ctx, id: GroupId, to: NodeId, cause: CauseId): void => {
  const { host } = ctx.world.nodes[to];
  for (const resource of ctx.world.groups[id].resources) {
    const { lun } = ctx.world.resources[resource];
    const edited = ctx.edit('resources', resource);
    edited.restartTimes = [];
    // A hung health check belongs to the resource monitor of the source node.
    edited.hungUntil = null;
    if (lun === null) continue;
    unmount(ctx, lun);
    reserve(ctx, lun, host);
    mount(ctx, lun, host);
  }
  const group = ctx.edit('groups', id);
  const from = group.owner;
  group.owner = to;
  group.lastOwner = to;
  settleGroup(ctx, id);
  noteLeaving(ctx, from);
  group.because = ctx.emit('groupOwnerChanged', { group: id, node: to }, { cause });
};
