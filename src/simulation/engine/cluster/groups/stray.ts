/**
 * Handles stray virtual machines, which kept running on a member while another partition took over their group. Once
 * that partition is gone, the group returns to the member (rule R-35: each set of nodes has its own view).
 */
import type { CauseId, GroupId, NodeId, VmId } from '../../../domain/ids.ts';
import { isActive, vmHost } from '../../../domain/machines/vm-status.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { beginOnline, settleGroup } from './group.ts';
import { unmount } from '../../hardware/lun.ts';
import { placedIn, setState } from '../resources/resource.ts';

const isSteady = (world: ReadWorld, vm: VmId): boolean =>
  world.vms[vm].phase.kind === 'running' || world.vms[vm].phase.kind === 'paused';

/** Returns the virtual machines of a group that are active on a member. */
const straysOf = (world: ReadWorld, id: GroupId): VmId[] => {
  const group = world.groups[id];
  const { members } = world.components[world.clusters[group.cluster].component!];
  return group.resources.flatMap((resource) => {
    const { vm, type } = world.resources[resource];
    if (vm === null || type !== 'Virtual Machine' || !isActive(world.vms[vm].phase)) return [];
    const { node } = world.hosts[vmHost(world.vms[vm].phase)!];
    return node !== null && members.includes(node) && world.nodes[node].phase.kind === 'active' ? [vm] : [];
  });
};

/** Returns the node on which all strays are running or paused and all the group's disks are mounted, or null. */
const homeOf = (world: ReadWorld, id: GroupId, strays: readonly VmId[]): NodeId | null => {
  const host = vmHost(world.vms[strays[0]].phase);
  const undisturbed = strays.every((vm) => isSteady(world, vm) && vmHost(world.vms[vm].phase) === host);
  const mounted = world.groups[id].resources.every((resource) => {
    const { lun } = world.resources[resource];
    return lun === null || world.luns[lun].mountedOn === host;
  });
  return undisturbed && mounted ? world.hosts[host!].node : null;
};

/** Unmounts a group's disks from the members. The next owner, if any, mounts them again. */
const dismount = (ctx: Ctx, id: GroupId): void => {
  const group = ctx.world.groups[id];
  const { members } = ctx.world.components[ctx.world.clusters[group.cluster].component!];
  for (const { lun } of placedIn(ctx.world, group)) {
    const on = lun === null ? null : ctx.world.luns[lun].mountedOn;
    const node = on === null ? null : ctx.world.hosts[on].node;
    if (node !== null && members.includes(node)) unmount(ctx, lun!);
  }
};

/**
 * Returns a lost group to the member that still runs it; true if no takeover is needed. Strays that cannot be kept are
 * turned off.
 */
export const returnToRunningNode = (ctx: Ctx, id: GroupId, cause: CauseId): boolean => {
  const strays = straysOf(ctx.world, id);
  const home = strays.length === 0 ? null : homeOf(ctx.world, id, strays);
  if (home === null) {
    for (const vm of strays)
      ctx.request('vmTerminate', { vm, resource: ctx.world.vms[vm].resource!, group: id }, cause);
    dismount(ctx, id);
    return false;
  }
  settleGroup(ctx, id);
  const group = ctx.edit('groups', id);
  group.owner = home;
  group.lastOwner = home;
  group.retryAt = null;
  group.heldFailure = null;
  for (const resource of group.resources) {
    const { vm, type } = ctx.world.resources[resource];
    const runs = type !== 'Virtual Machine' || strays.includes(vm!);
    setState(ctx, resource, runs ? 'Online' : 'Offline', cause);
    // The other partition may have left the resource Offline, but here it runs and must be kept Online.
    if (runs) ctx.edit('resources', resource).wanted = true;
  }
  beginOnline(ctx, id, 'nodeLoss', cause);
  return true;
};
