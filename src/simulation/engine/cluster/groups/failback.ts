/**
 * Failback returns a group to a higher-ranked preferred owner: by a planned move with downtime, or from 2012 R2 by live
 * migration.
 */
import type { CauseId, GroupId, NodeId } from '../../../domain/ids.ts';
import { groupState } from '../../../domain/records/groups.ts';
import { can } from '../../../domain/versions/versions.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { awaitWindow, betterOwners, windowIsOpen } from './failback-window.ts';
import { isFrozen, placeStranded } from './group.ts';
import { beginMove } from './move.ts';
import { isPending, placedIn, resourcesOf } from '../resources/resource.ts';

/** Handles a node that has become eligible: places stranded groups, and fails back the groups that prefer the node. */
export const nodeIsAvailable = (ctx: Ctx, node: NodeId, cause: CauseId): void => {
  const cluster = ctx.world.clusters[ctx.world.nodes[node].cluster];
  placeStranded(ctx, cluster, cause);
  for (const id of cluster.groups) failBack(ctx, id, cause, node);
};

/** A group that is Failed, or that an administrator took Offline, stays where it is. */
const mayGoBack = (world: ReadWorld, id: GroupId): boolean => {
  const resources = placedIn(world, world.groups[id]);
  const state = groupState(resources.map((it) => it.state));
  return state !== 'Failed' && (state !== 'Offline' || resources.some(({ wanted }) => wanted));
};

const isBusy = (world: ReadWorld, id: GroupId): boolean => {
  const group = world.groups[id];
  if (group.work.kind !== 'none' || group.heldFailure !== null || isFrozen(world, id)) return true;
  return resourcesOf(world, group).some(({ state }) => isPending(state));
};

type Move = (ctx: Ctx, id: GroupId, to: NodeId, cause: CauseId) => void;

const defaultMove: Move = (ctx, id, to, cause) => {
  const { kind, cluster } = ctx.world.groups[id];
  if (kind === 'vm' && can(ctx.world.clusters[cluster].os, 'migrationQueue'))
    ctx.request('liveFailback', { group: id, node: to }, cause);
  else beginMove(ctx, id, to, 'failback', cause);
};

/** Fails a group back to `node`, or else to its best preferred owner. A busy group is checked again once it has settled. */
export const failBack = (
  ctx: Ctx,
  id: GroupId,
  cause: CauseId,
  node: NodeId | null = null,
  move = defaultMove,
): void => {
  const { autoFailback, owner } = ctx.world.groups[id];
  if (!autoFailback || owner === null) return;
  const to = betterOwners(ctx.world, id).find((it) => node === null || it === node);
  if (to === undefined) return;
  if (!windowIsOpen(ctx.world, id)) return awaitWindow(ctx, ctx.world.groups[id], cause);
  if (isBusy(ctx.world, id)) ctx.edit('groups', id).failbackDue = true;
  else if (mayGoBack(ctx.world, id)) return move(ctx, id, to, cause);
  awaitWindow(ctx, ctx.world.groups[id], cause);
};

/** Rule: a group's failback window opens. Does nothing if the window was rescheduled meanwhile. */
export const failbackOpens: Rule<'group'> = (ctx, ids) => {
  const id = ids.group;
  if (ctx.world.groups[id].failbackAt !== ctx.world.now) return;
  ctx.edit('groups', id).failbackAt = null;
  if (betterOwners(ctx.world, id).length === 0) return;
  failBack(ctx, id, ctx.emit('failbackWindowOpened', { group: id }));
};

/** Rule: retries failback for a group that was busy and has settled. */
export const recheckFailback: Rule<'group'> = (ctx, ids) => {
  if (!ctx.world.groups[ids.group].failbackDue) return;
  ctx.edit('groups', ids.group).failbackDue = false;
  failBack(ctx, ids.group, ctx.cause);
};
