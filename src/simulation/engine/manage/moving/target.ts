/** Checks whether a host can receive a virtual machine that moves with its files. */
import { hostOs } from '../../../domain/versions/cluster-os.ts';
import type { HostId } from '../../../domain/ids.ts';
import { fitsVersion } from '../../../domain/versions/limits.ts';
import { vmMemoryMB } from '../../../domain/hosts/memory.ts';
import { can } from '../../../domain/versions/versions.ts';
import { lacksIso } from '../../../domain/machines/vm-devices.ts';
import { shownState } from '../../cluster/membership/component.ts';
import { isPossibleOwner } from '../../cluster/groups/failover-policy.ts';
import { isActiveNode } from '../../cluster/resources/resource.ts';
import { hasSubnetOf, reachesGuest } from '../../hardware/network.ts';
import { versionOn } from '../../hardware/version.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { assignedMB } from '../../hyperv/memory.ts';
import { hasProcessorsFor } from '../../hyperv/processors.ts';
import { isFull } from '../../hyperv/virtual-machine.ts';
import { owningHostOf } from '../../hyperv/vm-files.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { checkClusterIsUp, checkDecided } from '../../checks/cluster-checks.ts';
import { checkProcessorsFit } from '../../checks/live-checks.ts';
import { checkInOrder, refuse, type CheckResult } from '../../checks/command-rule.ts';
import type { Machine } from './route.ts';
import { checkRunsVersionOf } from '../../checks/vm-version.ts';

/** Whether the virtual machine is highly available at `to`: unchanged on its own host, elsewhere only on a cluster node. */
export const isClusteredOn = (world: ReadWorld, vm: Machine, to: HostId): boolean =>
  to === owningHostOf(world, vm.id) ? vm.group !== null : world.hosts[to].node !== null;

const checkInService = (world: ReadWorld, vm: Machine, to: HostId): CheckResult => {
  const { name: host, power, goingDown, vmms } = world.hosts[to];
  if (power.kind !== 'on') return refuse('target-down', 'to', { host, state: power.kind });
  if (goingDown !== null) return refuse('host-going-down', 'to', { host });
  return vmms === 'stopped' ? refuse('vmms-stopped', 'to', { vm: vm.name, host }) : null;
};

const checkNodeTakesGroups = (world: ReadWorld, to: HostId): CheckResult => {
  const { name: host, node, cluster } = world.hosts[to];
  if (node === null || cluster === null) return refuse('not-a-node', 'to', { host });
  const down = checkClusterIsUp(world, cluster, 'to');
  if (down) return down;
  const state = shownState(world, node);
  if (state === 'Paused') return refuse('target-paused', 'to', { host });
  if (world.nodes[node].hungUntil !== null) return refuse('service-hung', 'to', { host });
  if (state !== 'Up' || !isActiveNode(world, node))
    return refuse('target-down', 'to', { host, state: state === 'Up' ? 'Down' : state });
  return world.nodes[node].leaving === null
    ? checkDecided(world, cluster, 'to')
    : refuse('target-leaving', 'to', { host });
};

/** Why a host could never run a virtual machine, or no further one, as a clause; null if it can. */
export const whyTooLimited = (world: ReadWorld, vm: Machine, to: HostId): string | null => {
  const host = world.hosts[to];
  const { name } = host;
  if (!hasProcessorsFor(host, vm)) return `${name} has too few logical processors`;
  if (!fitsVersion(vm, versionOn(world, to)))
    return `the version of Windows Server on ${name} does not support a virtual machine of this size`;
  if (vm.generation && !can(versionOn(world, to), 'generation2'))
    return `${name} does not support generation 2`;
  if (isFull(world, host)) return `${name} already runs its maximum number of virtual machines`;
  if (
    vm.dynamicMemory !== null &&
    !can(hostOs(host, host.cluster && world.clusters[host.cluster]), 'dynamicMemory')
  )
    return `${name} does not support Dynamic Memory`;
  if (lacksIso(vm, to)) return `${name} cannot open the ISO image in its DVD drive`;
  return null;
};

const whyUnfit = (world: ReadWorld, vm: Machine, to: HostId): string | null => {
  const host = world.hosts[to];
  const { name } = host;
  const limit = whyTooLimited(world, vm, to);
  if (limit !== null) return limit;
  if (!hasSubnetOf(world, host, vm)) return `${name} is not on its subnet ${vm.subnet}`;
  return reachesGuest(world, host, vm) ? null : `${name} has no working virtual network`;
};

/** The memory promised to other virtual machines that are moving to the host and use none there yet. */
const promisedMB = (world: ReadWorld, vm: Machine, to: HostId): number =>
  allOf(world.jobs).reduce((sum, job) => {
    const move =
      job.state === 'running' && job.vm !== null && job.vm !== vm.id ? world.vms[job.vm].move : null;
    const isComing =
      move?.to === to && move.from !== to && (move.resumes || move.live) && move.stage !== 'restoring';
    return isComing ? sum + vmMemoryMB(assignedMB(world, job.vm!)) : sum;
  }, 0);

const checkHasMemory = (world: ReadWorld, vm: Machine, to: HostId): CheckResult => {
  const needMB = vmMemoryMB(assignedMB(world, vm.id));
  const freeMB = Math.max(0, freeMemoryMB({ world }, to) - promisedMB(world, vm, to));
  const details = { vm: vm.name, host: world.hosts[to].name, needMB, freeMB };
  return needMB <= freeMB ? null : refuse('move-lacks-memory', 'to', details);
};

/** The current host may not be a possible owner: a group with no eligible node is still held by one. */
const checkMayOwn = (world: ReadWorld, { group }: Machine, to: HostId): CheckResult => {
  const { name: host, node } = world.hosts[to];
  return group === null || (node !== null && isPossibleOwner(world, group, node))
    ? null
    : refuse('target-not-possible-owner', 'to', { host, group: world.groups[group].name });
};

const checkTakesAnother = (world: ReadWorld, vm: Machine, to: HostId): CheckResult => {
  const { name: host, cluster, maintenance } = world.hosts[to];
  if (vm.group !== null && world.groups[vm.group].cluster === cluster)
    return refuse('move-within-cluster', 'to', { vm: vm.name, host, cluster: world.clusters[cluster].name });
  if (maintenance !== null) return refuse('target-in-maintenance', 'to', { host });
  const why = whyUnfit(world, vm, to);
  if (why !== null) return refuse('move-target-unfit', 'to', { vm: vm.name, why });
  return (
    checkRunsVersionOf(world, vm.id, to) ??
    checkProcessorsFit(world, vm.id, to) ??
    checkHasMemory(world, vm, to)
  );
};

/** Runs when the move is requested, and again before the virtual machine leaves its source. */
export const checkMoveTarget = (world: ReadWorld, vm: Machine, to: HostId, clustered: boolean): CheckResult =>
  checkInOrder(
    () => checkInService(world, vm, to),
    () => (to === owningHostOf(world, vm.id) ? checkMayOwn(world, vm, to) : checkTakesAnother(world, vm, to)),
    () => (clustered ? checkNodeTakesGroups(world, to) : null),
  );

/** Like `checkMoveTarget`, for when only the files change and the host stays. */
export const checkHostInService = (
  world: ReadWorld,
  vm: Machine,
  host: HostId,
  clustered: boolean,
): CheckResult => checkInService(world, vm, host) ?? (clustered ? checkNodeTakesGroups(world, host) : null);
