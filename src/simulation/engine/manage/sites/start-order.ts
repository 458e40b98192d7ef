/**
 * The order and placement in which a site starts the groups that it has taken over. Virtual machines that do not fit
 * stay off (R-1147).
 */
import type { AppKey } from '../../../domain/machines/guests.ts';
import type { CauseId, GroupId, NodeId, VmId } from '../../../domain/ids.ts';
import { guaranteedMB, vmMemoryMB } from '../../../domain/hosts/memory.ts';
import { TIERS, type SiteFailover, type Tier } from '../../../domain/sites/failover.ts';
import { firstFit, isEligible } from '../../cluster/groups/failover-policy.ts';
import { isActiveNode, vmsOf } from '../../cluster/resources/resource.ts';
import { obstacleOn } from '../../checks/obstacles.ts';
import { isController } from '../../hardware/directory.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { releaseHold } from './hold.ts';

const TIER_OF: Partial<Record<AppKey, Tier>> = {
  dns: 'directory',
  'sql-server': 'databases',
  exchange: 'mail',
  'file-server': 'mail',
  'web-static': 'web',
  'web-aspnet': 'web',
  proxy: 'web',
};

export const tierOfVm = (world: ReadWorld, vm: VmId): Tier =>
  isController(world, vm) ? 'directory' : (TIER_OF[world.vms[vm].app] ?? 'applications');

/** Returns the earliest start tier among a group's virtual machines. */
export const tierOf = (world: ReadWorld, id: GroupId): Tier => {
  const tiers = vmsOf(world, id).map((vm) => tierOfVm(world, vm));
  return TIERS.find((tier) => tiers.includes(tier)) ?? 'volumes';
};

const needMB = (world: ReadWorld, vms: readonly VmId[]): number =>
  vms.reduce((sum, vm) => sum + vmMemoryMB(guaranteedMB(world.vms[vm])), 0);

/** Starts these groups together, placing the largest first, each on the node with the most free memory. */
export const startTogether = (
  ctx: Ctx,
  failover: SiteFailover,
  groups: readonly GroupId[],
  cause: CauseId,
): void => {
  const { world } = ctx;
  const promised = new Map<NodeId, number>();
  const roomOn = (node: NodeId) => freeMemoryMB(ctx, world.nodes[node].host) - (promised.get(node) ?? 0);
  const toStart = (id: GroupId) =>
    vmsOf(world, id).filter((vm) => failover.held.includes(world.vms[vm].resource!));
  for (const id of groups.toSorted((a, b) => needMB(world, toStart(b)) - needMB(world, toStart(a)))) {
    const vms = toStart(id);
    const need = needMB(world, vms);
    const able = world.clusters[world.groups[id].cluster].nodes
      .filter((node) => isEligible(world, id, node) && isActiveNode(world, node) && roomOn(node) >= need)
      .filter((node) => vms.every((vm) => obstacleOn(world, world.vms[vm], world.nodes[node].host) === null));
    const to = firstFit(
      world,
      id,
      able.toSorted((a, b) => roomOn(b) - roomOn(a)),
    );
    if (to !== null) promised.set(to, (promised.get(to) ?? 0) + need);
    else
      for (const vm of vms) {
        failover.leftOff.push(vm);
        failover.held = failover.held.filter((resource) => resource !== world.vms[vm].resource);
        ctx.emit('vmLeftOff', { vm, site: failover.to }, { cause });
      }
    releaseHold(ctx, failover, id, to, cause);
  }
};
