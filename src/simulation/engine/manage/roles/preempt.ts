/** Preemption: if no node has the memory for a virtual machine, those of lower priority are saved (R-1387). */
import type { HostId, VmId } from '../../../domain/ids.ts';
import { guaranteedMB, vmMemoryMB } from '../../../domain/hosts/memory.ts';
import type { StartWait } from '../../../domain/roles/diagnosis-text.ts';
import { priorityOf } from '../../../domain/roles/settings.ts';
import { nodeList } from '../../cluster/groups/failover-policy.ts';
import { setState, vmsOf } from '../../cluster/resources/resource.ts';
import { obstacleOn } from '../../checks/obstacles.ts';
import { startSave } from '../../hyperv/saved-state.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { unplanOutage } from '../moving/ending.ts';
import { checkVmCommand } from '../../checks/vm-checks.ts';
import { homeAmong } from './parked.ts';
import type { Group } from './waits.ts';

type Machine = ReadWorld['vms'][string];

const missingMB = (world: ReadWorld, vm: Machine, host: HostId): number => {
  const obstacle = obstacleOn(world, vm, host);
  return obstacle?.kind === 'memory' ? obstacle.needMB - obstacle.freeMB : 0;
};

const runningIn = (world: ReadWorld, { id }: Group): VmId[] =>
  vmsOf(world, id).filter((vm) => world.vms[vm].phase.kind === 'running');

const sizeOf = (world: ReadWorld, group: Group): number =>
  runningIn(world, group).reduce((sum, vm) => sum + vmMemoryMB(guaranteedMB(world.vms[vm])), 0);

/**
 * Chooses the groups to preempt: lowest priority first, then largest. None if even all of them would not free enough
 * memory.
 */
const victimsFor = (world: ReadWorld, vm: Machine, host: HostId): Group[] => {
  let missing = missingMB(world, vm, host);
  if (missing === 0) return [];
  const own = priorityOf(world.groups[vm.group!]);
  const lower = [...new Set(world.hosts[host].vms.flatMap((id) => world.vms[id].group ?? []))]
    .map((id) => world.groups[id])
    .filter((group) => priorityOf(group) < own && sizeOf(world, group) > 0)
    .filter((group) => runningIn(world, group).every((id) => checkVmCommand(world, id) === null))
    .toSorted((a, b) => priorityOf(a) - priorityOf(b) || sizeOf(world, b) - sizeOf(world, a));
  const victims: Group[] = [];
  for (const group of lower) {
    victims.push(group);
    missing -= sizeOf(world, group);
    if (missing <= 0) return victims;
  }
  return [];
};

/** Waits for memory that is already being freed, so that no more is preempted than necessary. */
export const preemptionWait = (world: ReadWorld, vm: Machine, host: HostId): StartWait | null => {
  const isPreempted = (id: VmId) => {
    const { group, phase } = world.vms[id];
    return phase.kind === 'saving' && group !== null && world.groups[group].parked?.why === 'preempted';
  };
  return missingMB(world, vm, host) > 0 && world.hosts[host].vms.some(isPreempted)
    ? { why: 'preemption', by: world.hosts[host].name, until: null }
    : null;
};

/**
 * Saves lower-priority virtual machines to free memory for `vm`. Their resources stay wanted, so they restart
 * automatically.
 */
export const preemptFor = (ctx: Ctx, vm: Machine, host: HostId): void => {
  const { world } = ctx;
  const victims = victimsFor(world, vm, host);
  if (victims.length === 0 || homeAmong(world, vm.group!, nodeList(world, vm.group!)) !== null) return;
  const by = world.groups[vm.group!].name;
  for (const group of victims) {
    const eventId = ctx.emit('groupPreempted', { group: group.id, node: group.owner! }, { data: { by } });
    Object.assign(ctx.edit('groups', group.id), { parked: { why: 'preempted', by }, because: eventId });
    for (const id of runningIn(world, group)) {
      setState(ctx, world.vms[id].resource!, 'OfflinePending', eventId);
      startSave(ctx, id, eventId);
      unplanOutage(ctx, id, eventId);
    }
  }
};
