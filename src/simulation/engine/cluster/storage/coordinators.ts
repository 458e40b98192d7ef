/** From 2012 R2, the cluster moves and balances the coordinators of its shared volumes (R-1362, R-1366, R-1368, R-1660). */
import type { ClusterId, LunId, NodeId } from '../../../domain/ids.ts';
import { SECOND } from '../../../domain/units.ts';
import { can } from '../../../domain/versions/versions.ts';
import { reachesLun } from '../../hardware/lun-access.ts';
import { canReserve } from '../../hardware/lun.ts';
import type { ReadWorld, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { isEligible } from '../groups/failover-policy.ts';
import { retryNow } from '../resources/failure.ts';
import { changeOwner, isFrozen } from '../groups/group.ts';
import { beginMove } from '../groups/move.ts';
import { diskOf, isActiveNode, resourcesOf } from '../resources/resource.ts';
import { clearGroup } from '../groups/takeover.ts';
import { hasTimedRetry } from './volume-retry.ts';
import { indexBy } from '../../kernel/indexes.ts';

type Group = ReadWorld['groups'][string];

/**
 * Late enough for the takeovers after a node loss to finish, but within the minute in which ownership should be
 * rebalanced.
 */
const BALANCE_AFTER_MS = 30 * SECOND;

const volumeGroups = indexBy('groups', ({ kind, cluster }) => kind === 'csv' && cluster);

const volumesOf = (world: ReadWorld, id: ClusterId): Group[] => volumeGroups.records(world, id);

const lunOf = (world: ReadWorld, group: Group): LunId => resourcesOf(world, group)[0].lun!;

const holderOf = ({ work, owner }: Group): NodeId | null => ('to' in work ? work.to : null) ?? owner;

/** Returns a function that tells how many of the volumes a node has now. */
const countsOf = (volumes: readonly Group[]): ((node: NodeId | null) => number) => {
  const held = Map.groupBy(volumes, holderOf);
  return (node) => held.get(node)?.length ?? 0;
};

export const canCoordinate = (world: ReadWorld, group: Group, node: NodeId): boolean => {
  const lun = world.luns[lunOf(world, group)];
  const { host } = world.nodes[node];
  const isAble = reachesLun(world, host, lun) && canReserve(world, lun, host);
  return isAble && isActiveNode(world, node) && isEligible(world, group.id, node);
};

/** Of the nodes that could mount the volume, the one that coordinates the fewest. */
const leastBusy = (
  world: ReadWorld,
  group: Group,
  countOn: ReturnType<typeof countsOf>,
): NodeId | undefined =>
  world.clusters[group.cluster].nodes
    .toSorted((a, b) => countOn(a) - countOn(b))
    .find((node) => canCoordinate(world, group, node));

/** The node that would take a shared volume over from its coordinator. */
export const nextCoordinator = (world: ReadWorld, group: Group): NodeId | undefined =>
  leastBusy(world, group, countsOf(volumesOf(world, group.cluster)));

const isAtRest = (world: ReadWorld, { id, work, owner, heldFailure }: Group): boolean =>
  work.kind === 'none' && heldFailure === null && isActiveNode(world, owner) && !isFrozen(world, id);

/** Rule: moves a volume off a coordinator that has no path, or retries a failed volume that is reachable again. */
export const checkCoordinator: Rule<'lun'> = (ctx, ids) => {
  const { world } = ctx;
  const id = Object.hasOwn(world.luns, ids.lun) ? diskOf(world, ids.lun) : null;
  if (id === null) return;
  const { state, group: of, timer } = world.resources[id];
  const group = world.groups[of];
  if (group.kind !== 'csv') return;
  if (isFrozen(world, of))
    return ctx.after(SECOND, 'cluster.coordinatorLook', ids, { class: PRIORITY.group });
  const to = nextCoordinator(world, group);
  if (to === undefined || !isAtRest(world, group)) return;
  const { host } = world.nodes[group.owner!];
  if (state === 'Online' && !reachesLun(world, host, world.luns[ids.lun]))
    return beginMove(ctx, of, to, 'move', ctx.emit('coordinatorLostPaths', { lun: ids.lun, host }));
  if (state !== 'Failed' || timer !== null || !can(world.clusters[group.cluster].os, 'storageResiliency'))
    return;
  if (hasTimedRetry(world, group) && group.retryAt !== world.now) {
    // This runs just before the retry, which would start on the owner even if only another node reaches the disk.
    if (group.retryAt !== null)
      ctx.after(group.retryAt - world.now, 'cluster.coordinatorLook', ids, { class: PRIORITY.resource });
    return;
  }
  const cause = ctx.emit('volumeReachable', { lun: ids.lun, host: world.nodes[to].host });
  const eventId = ctx.emit('groupRetried', { group: of, node: to }, { cause });
  if (to === group.owner) return retryNow(ctx, of, eventId, 'retry');
  clearGroup(ctx, of, eventId);
  changeOwner(ctx, of, to, 'placement', eventId);
};

/** Rule: schedules rebalancing after the membership has changed. */
export const balanceSoon: Rule = (ctx, ids) => {
  const cluster = ids.cluster ?? ctx.world.nodes[ids.node!]?.cluster;
  if (cluster) ctx.after(BALANCE_AFTER_MS, 'cluster.balanceVolumes', { cluster }, { class: PRIORITY.action });
};

/** Rule: volumes move from the busiest nodes until no node has two more than another one that could take them. */
export const balanceVolumes: Rule<'cluster'> = (ctx, ids) => {
  const { world } = ctx;
  const volumes = volumesOf(world, ids.cluster);
  const left = volumes.filter((it) => isAtRest(world, it) && resourcesOf(world, it)[0].state === 'Online');
  while (left.length > 0) {
    const countOn = countsOf(volumes);
    const group = left.sort((a, b) => countOn(a.owner) - countOn(b.owner)).pop()!;
    // Every other volume has an owner with no more than this one.
    if (countOn(group.owner) < 2) return;
    const to = leastBusy(world, group, countOn);
    if (to === undefined || countOn(group.owner) - countOn(to) < 2) continue;
    const eventId = ctx.emit('volumeBalanced', { lun: lunOf(world, group), host: world.nodes[to].host });
    beginMove(ctx, group.id, to, 'move', eventId);
  }
};
