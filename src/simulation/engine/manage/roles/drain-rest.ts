/**
 * The end of a drain: shared volumes, the Cluster Group, Available Storage and the roles of virtual machines that do not
 * run leave too (R-1410). They go last, because the pause of a live migration waits for a volume that changes its owner.
 */
import type { CauseId, GroupId, HostId, NodeId, VmId } from '../../../domain/ids.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { canCoordinate, nextCoordinator } from '../../cluster/storage/coordinators.ts';
import { bestTarget, coreTarget, isEligible } from '../../cluster/groups/failover-policy.ts';
import { isFrozen } from '../../cluster/groups/group.ts';
import { beginMove } from '../../cluster/groups/move.ts';
import { isActiveNode, resourcesOf, vmsOf } from '../../cluster/resources/resource.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { hasQuickMoveType } from '../../../domain/roles/settings.ts';
import { lunOfVolume } from '../../../domain/storage/lun-sharing.ts';

type Group = ReadWorld['groups'][string];

const targetOf = (world: ReadWorld, group: Group): NodeId | null => {
  const best = bestTarget(world, group.id, (node) => isActiveNode(world, node));
  if (group.kind === 'core') {
    const to = coreTarget(world, group.cluster, group.owner, best);
    return to !== null && isEligible(world, group.id, to) ? to : best;
  }
  if (group.kind !== 'csv') return best;
  // A volume that is in use is not handed to a node that cannot mount it.
  return nextCoordinator(world, group) ?? (resourcesOf(world, group)[0].state === 'Online' ? null : best);
};

const isBusy = (world: ReadWorld, { id, work, heldFailure }: Group): boolean =>
  work.kind !== 'none' ||
  heldFailure !== null ||
  isFrozen(world, id) ||
  vmsOf(world, id).some(
    (vm) => (world.vms[vm].fileWork ?? world.vms[vm].move ?? world.vms[vm].backupWork) !== null,
  );

const isRunning = (world: ReadWorld, { id }: Group): boolean =>
  vmsOf(world, id).some((vm) => isActive(world.vms[vm].phase));

/** Whether a role or volume may stay on its owner during Setup: no virtual machine needs it meanwhile (R-2001). */
export const mayStayInSetup = (world: ReadWorld, id: GroupId): boolean => {
  const group = world.groups[id];
  const users = resourcesOf(world, group).flatMap(({ lun }) => (lun ? world.luns[lun].vms : []));
  const stopsWithHost = (vm: VmId) =>
    world.vms[vm].group === null && world.hosts[world.vms[vm].lastHost].node === group.owner;
  const isInUse =
    isRunning(world, group) || users.some((vm) => isActive(world.vms[vm].phase) && !stopsWithHost(vm));
  return group.kind !== 'core' && !isInUse && !isBusy(world, group);
};

/**
 * Returns the groups that the node owns or is about to get, and those that have left it but are not yet online
 * elsewhere.
 */
const rolesLeftOn = (world: ReadWorld, host: HostId): Group[] => {
  const { node, cluster } = world.hosts[host];
  return world.clusters[cluster!].groups
    .map((id) => world.groups[id])
    .filter(
      ({ owner, work, cameFrom }) =>
        owner === node || ('to' in work && work.to === node) || (work.kind !== 'none' && cameFrom === node),
    );
};

/** Moves the groups that can leave now. Returns whether any group is moving, or must be waited for. */
export const drainRest = (ctx: Ctx, host: HostId, cause: CauseId): boolean => {
  const { world } = ctx;
  const left = rolesLeftOn(world, host);
  return left
    .map((group) => {
      if (isBusy(world, group)) return true;
      const to = isRunning(world, group) ? null : targetOf(world, group);
      if (to === null) return false;
      if (group.kind === 'csv' || group.kind === 'vm') ctx.edit('groups', group.id).drainedFrom = host;
      beginMove(ctx, group.id, to, 'move', cause);
      return true;
    })
    .includes(true);
};

/** Logs each role that a drain leaves behind, and returns their names. Setup tolerates those that are not in use. */
export const giveUpRoles = (ctx: Ctx, host: HostId, cause: CauseId, isForSetup = false): string[] =>
  rolesLeftOn(ctx.world, host)
    .filter(
      ({ id, owner }) =>
        owner === ctx.world.hosts[host].node && !(isForSetup && mayStayInSetup(ctx.world, id)),
    )
    .map(({ id, name }) => {
      ctx.emit('roleNotDrained', { group: id, host }, { cause });
      return lunOfVolume(name) ?? name;
    });

/** Moves back the drained groups that have nothing to migrate live. */
export const failBackRest = (ctx: Ctx, host: HostId, groups: readonly GroupId[], cause: CauseId): void => {
  const { world } = ctx;
  const node = world.hosts[host].node!;
  for (const group of groups.map((id) => world.groups[id])) {
    if (group.owner === node || !isActiveNode(world, group.owner) || group.unmonitored) continue;
    if (isRunning(world, group) && !hasQuickMoveType(group)) continue;
    if (isBusy(world, group) || !isEligible(world, group.id, node)) continue;
    if (group.kind !== 'csv' || canCoordinate(world, group, node))
      beginMove(ctx, group.id, node, 'move', cause);
  }
};
