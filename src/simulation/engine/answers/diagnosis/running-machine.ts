/** Finds why users cannot reach a virtual machine that is active on a host. */
import type { Blocker } from '../../../domain/diagnosis.ts';
import type { HostId } from '../../../domain/ids.ts';
import { adapterObstacle } from '../../../domain/machines/vm-devices.ts';
import { vmsOf } from '../../cluster/resources/resource.ts';
import { isStalled } from '../../hardware/lun-access.ts';
import { freeSpaceMB } from '../../hardware/lun-space.ts';
import { guestSubnetsOn, hasSubnetOf, reachesGuest } from '../../hardware/network.ts';
import { HEARTBEAT_WAIT_MS } from '../../hyperv/virtual-machine.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { checkProcessorsFit } from '../../checks/live-checks.ts';
import { fullLun } from '../../checks/storage-checks.ts';
import { obstacleOn, pathObstacle } from '../../checks/obstacles.ts';
import { possibleHostsOf } from './stopped-machine.ts';
import { ofLostStorage } from './waiting.ts';
import { waitingLogsOn } from '../../../domain/replica/replica.ts';

type Machine = ReadWorld['vms'][string];

/** Whether the group of a running virtual machine can move to a host where users can reach all its machines. */
const canTake = (world: ReadWorld, vm: Machine, host: HostId): boolean =>
  vm.group !== null &&
  vmsOf(world, vm.group).every((id) => reachesGuest(world, world.hosts[host], world.vms[id])) &&
  (vm.offlineAction !== 'save' || checkProcessorsFit(world, vm.id, host) === null) &&
  obstacleOn(world, vm, host) === null;

/** Checks for a wrong subnet before the links, because repairing a link would not help then. */
const ofConnection = (world: ReadWorld, vm: Machine, id: HostId): Blocker => {
  const why = adapterObstacle(vm);
  if (why !== null) return { kind: 'adapter', why };
  const host = world.hosts[id];
  if (!hasSubnetOf(world, host, vm)) {
    const able = possibleHostsOf(world, vm).filter((other) => canTake(world, vm, other));
    const inService = able.filter((other) => world.hosts[other].maintenance === null);
    return {
      kind: 'otherSubnet',
      host: id,
      subnet: vm.subnet!,
      offered: guestSubnetsOn(world, host)[0],
      homes: inService.length > 0 ? inService : able,
      isInMaintenance: inService.length === 0 && able.length > 0,
    };
  }
  if (!host.guestNetwork) return { kind: 'noVirtualNetwork', host: id };
  const networks = host.nics.flatMap(({ purpose, network }) =>
    purpose === 'guest' && network ? [network] : [],
  );
  const down = networks.find((network) => world.networks[network].down);
  return down ? { kind: 'networkDown', network: down } : { kind: 'noLink', host: id, network: networks[0] };
};

const ofPause = (world: ReadWorld, vm: Machine, outOfSpace: boolean): Blocker => {
  if (!outOfSpace) return { kind: 'stopped', state: 'paused' };
  const lun = fullLun(world, vm.id);
  if (lun === null) return { kind: 'idle', why: 'paused' };
  const logsMB = waitingLogsOn(world.luns[lun], (id) => world.vms[id].replica).megabytes;
  return { kind: 'lunFull', lun, freeMB: freeSpaceMB(world, lun), ...(logsMB > 0 && { logsMB }) };
};

const ofStall = (world: ReadWorld, { luns }: Machine, host: HostId): Blocker | null => {
  for (const lun of luns) {
    const obstacle = isStalled(world, host, world.luns[lun]) ? pathObstacle(world, host, lun) : null;
    if (obstacle !== null) return { kind: 'obstacle', obstacle, hosts: [host], others: 0 };
  }
  return null;
};

/** Returns null if nothing blocks the virtual machine. */
export const runningBlocker = (world: ReadWorld, vm: Machine, host: HostId): Blocker | null => {
  const { phase, silentSince, group } = vm;
  if (phase.kind === 'paused' && phase.withoutStorage?.wasPaused === false)
    return ofLostStorage(world, vm, host, phase.withoutStorage.until);
  if (phase.kind === 'paused') return ofPause(world, vm, phase.outOfSpace);
  const guest = phase.kind === 'running' ? phase.guest.kind : null;
  if (guest === 'hung') {
    const resetAt = silentSince === null ? null : silentSince + HEARTBEAT_WAIT_MS;
    return {
      kind: 'guestHung',
      isClustered: group !== null,
      ...(vm.esx?.restarts && world.hosts[host].esx?.ha && { onEsx: true }),
      resetAt: (resetAt ?? 0) > world.now ? resetAt : null,
    };
  }
  if (guest === 'applicationFailed') return { kind: 'applicationStopped' };
  if (phase.kind === 'stopping' || guest === 'shuttingDown') return null;
  const isLeaving = phase.kind === 'saving' || phase.kind === 'switching';
  const isCutOff = !isLeaving && !reachesGuest(world, world.hosts[host], vm);
  return ofStall(world, vm, host) ?? (isCutOff ? ofConnection(world, vm, host) : null);
};
