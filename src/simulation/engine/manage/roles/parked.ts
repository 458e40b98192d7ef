/**
 * Starts parked groups, which were preempted or are kept Offline by a hard rule, as soon as a node can take them
 * (R-1387, R-1391).
 */
import type { CauseId, GroupId, NodeId } from '../../../domain/ids.ts';
import { guaranteedMB, vmMemoryMB } from '../../../domain/hosts/memory.ts';
import type { Parked } from '../../../domain/roles/records.ts';
import { priorityOf } from '../../../domain/roles/settings.ts';
import { SECOND } from '../../../domain/units.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { hardConflict } from '../../cluster/groups/affinity.ts';
import { firstFit, nodeList } from '../../cluster/groups/failover-policy.ts';
import { retryNow } from '../../cluster/resources/failure.ts';
import { beginOffline, isFrozen, settleGroup } from '../../cluster/groups/group.ts';
import { isActiveNode, isPending, resourcesOf, setState, vmsOf } from '../../cluster/resources/resource.ts';
import { obstacleOn } from '../../checks/obstacles.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { unplan } from '../../kernel/outages.ts';
import type { World } from '../../kernel/world.ts';
import { checkIn, whenDue, workingGroups } from './checks.ts';
import { higherThan, type Group } from './waits.ts';
import { indexBy } from '../../kernel/indexes.ts';

const WHILE_BUSY_MS = 5 * SECOND;

/** The group's virtual machines that should be running but are not. */
const missingOf = (world: ReadWorld, id: GroupId) =>
  vmsOf(world, id)
    .map((vm) => world.vms[vm])
    .filter(({ resource, phase }) => world.resources[resource!].wanted && !isActive(phase));

/** The first of these nodes on which all of the group's missing virtual machines could start now. */
export const homeAmong = (world: ReadWorld, id: GroupId, nodes: readonly NodeId[]): NodeId | null => {
  const vms = missingOf(world, id);
  const needMB = vms.reduce((sum, vm) => sum + vmMemoryMB(guaranteedMB(vm)), 0);
  const able = nodes.filter((node) => {
    const { host } = world.nodes[node];
    return (
      isActiveNode(world, node) &&
      needMB <= freeMemoryMB({ world }, host) &&
      vms.every((vm) => obstacleOn(world, vm, host) === null) &&
      hardConflict(world, id, node) === null
    );
  });
  return firstFit(world, id, able);
};

/** Cancels the starts that have not begun. */
export const callOffStarts = (ctx: Ctx, id: GroupId, cause: CauseId): void => {
  for (const { resource } of missingOf(ctx.world, id))
    if (ctx.world.resources[resource!].state === 'OnlinePending') setState(ctx, resource!, 'Offline', cause);
};

const CONFLICTS = { antiAffinity: 'Anti-Affinity Conflict', affinityRule: 'Affinity Rule Conflict' };

export const park = (ctx: Ctx, { id, owner }: Group, parked: Parked): void => {
  const data = { conflict: CONFLICTS[parked.why as keyof typeof CONFLICTS], by: parked.by };
  const eventId = ctx.emit('groupKeptOffline', { group: id, node: owner! }, { data });
  callOffStarts(ctx, id, eventId);
  settleGroup(ctx, id);
  Object.assign(ctx.edit('groups', id), { parked, because: eventId });
  for (const missing of missingOf(ctx.world, id)) {
    const vm = ctx.edit('vms', missing.id);
    vm.lastFact = eventId;
    unplan(ctx.world as World, vm, eventId);
  }
};

const isBusy = (world: ReadWorld, group: Group): boolean =>
  group.work.kind !== 'none' ||
  group.heldFailure !== null ||
  isFrozen(world, group.id) ||
  resourcesOf(world, group).some(({ state }) => isPending(state)) ||
  vmsOf(world, group.id).some((vm) => world.vms[vm].move !== null || world.vms[vm].fileWork !== null) ||
  higherThan(world, group) !== undefined;

const startOn = (ctx: Ctx, { id, owner }: Group, node: NodeId): void => {
  const eventId = ctx.emit('groupUnparked', { group: id, node });
  const group = ctx.edit('groups', id);
  group.parked = undefined;
  group.tried = [];
  if (node === owner) retryNow(ctx, id, eventId, 'retry');
  else beginOffline(ctx, id, node, 'placement', eventId);
};

const parkedGroups = indexBy('groups', ({ parked, cluster }) => Boolean(parked) && cluster);

/** Starts one parked group at a time, highest priority first, so that no memory is counted twice. */
export const parkedChecked = whenDue('parked', (ctx, cluster) => {
  const { world } = ctx;
  const parked = parkedGroups
    .records(world, cluster)
    .filter((group) => isActiveNode(world, group.owner) && !group.stranded);
  if (parked.length === 0) return;
  const isStarting = workingGroups.records(world, cluster).some(({ work }) => work.kind !== 'movingLive');
  for (const group of parked.toSorted((a, b) => priorityOf(b) - priorityOf(a))) {
    if (isStarting || isBusy(world, group)) return checkIn(ctx, cluster, 'parked', WHILE_BUSY_MS);
    if (missingOf(world, group.id).length === 0) {
      ctx.edit('groups', group.id).parked = undefined;
      continue;
    }
    const node = homeAmong(world, group.id, [group.owner!, ...nodeList(world, group.id)]);
    if (node === null) continue;
    startOn(ctx, group, node);
    return checkIn(ctx, cluster, 'parked', WHILE_BUSY_MS);
  }
});
