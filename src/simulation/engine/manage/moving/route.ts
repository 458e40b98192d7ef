/** The route that a virtual machine's files take in a move, and what can interrupt it. */
import type { HostId, NetworkId } from '../../../domain/ids.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import type { VmMove } from '../../../domain/machines/vm-move.ts';
import { isUnwired } from '../../cluster/membership/routes.ts';
import { networkPath, transferPath } from '../../hardware/links.ts';
import { isStalled, isSwitching, reachesLun } from '../../hardware/lun-access.ts';
import { carries, isCutBetween } from '../../hardware/network.ts';
import { canWork, owningHostOf, lunOutOfReach } from '../../hyperv/vm-files.ts';
import type { ReadWorld } from '../../kernel/context.ts';

export type Machine = ReadWorld['vms'][string];
type Ends = Pick<VmMove, 'from' | 'to' | 'lun'>;

/**
 * Returns the network over which two hosts copy files: that of their parent partitions, else any non-storage network.
 * null means the implicit link of a host without listed ports; undefined means none.
 */
export const copyNetwork = (world: ReadWorld, a: HostId, b: HostId): NetworkId | null | undefined => {
  if (isUnwired(world, a) || isUnwired(world, b)) return isCutBetween(world, a, b, null) ? undefined : null;
  const shared = world.hosts[a].nics.filter(
    ({ network, purpose }) => network !== null && purpose !== 'storage' && carries(world, a, b, network),
  );
  return (shared.find(({ purpose }) => purpose === 'parent') ?? shared.at(0))?.network;
};

/** The shared links of a transfer. A SAN transfer only reads the volumes that the target mounts. */
export const transferLinksOf = (world: ReadWorld, vm: Machine, { from, to, lun }: Ends): string[] => {
  const home = world.luns[vm.luns[0]];
  if (lun === null) return transferPath(world, to, home, 'read');
  return [
    ...new Set([
      ...transferPath(world, from, home, 'read'),
      ...(from === to ? [] : networkPath(from, to, copyNetwork(world, from, to)!)),
      ...transferPath(world, to, world.luns[lun], 'write'),
    ]),
  ];
};

/** Whether I/O is paused at either end, as it is until a host has switched to another path. */
export const isPausedAtEitherEnd = (world: ReadWorld, vm: Machine, { from, to, lun }: Ends): boolean =>
  vm.luns.some((it) => isStalled(world, from, world.luns[it])) ||
  (lun === null
    ? vm.luns.some((it) => isSwitching(world, to, world.luns[it]))
    : isStalled(world, to, world.luns[lun]));

const whyHostIsOut = (world: ReadWorld, id: HostId): string | null => {
  const { name, power, vmms } = world.hosts[id];
  if (power.kind !== 'on') return `${name} went down`;
  return vmms === 'stopped' ? `the Virtual Machine Management service on ${name} stopped` : null;
};

const whySourceIsOut = (world: ReadWorld, vm: Machine, { from, since, live }: VmMove): string | null => {
  const { name } = world.hosts[from];
  if (live && vm.phase.kind !== 'running' && vm.phase.kind !== 'paused')
    return 'the virtual machine stopped running';
  if (!live && (isActive(vm.phase) || vm.phase.since > since))
    return 'the virtual machine was started meanwhile';
  if (!canWork(world, vm.id, from)) return `${name} lost access to its files`;
  return owningHostOf(world, vm.id) === from ? null : `${name} no longer owns it`;
};

const whyTargetIsOut = (world: ReadWorld, vm: Machine, { from, to, lun }: Ends): string | null => {
  const { name } = world.hosts[to];
  const missing =
    lun === null
      ? vm.luns.find((it) => !reachesLun(world, to, world.luns[it]))
      : lunOutOfReach(world, [lun], to);
  if (missing) return `${name} lost access to ${world.luns[missing].name}`;
  return lun !== null && from !== to && copyNetwork(world, from, to) === undefined
    ? `the network between ${world.hosts[from].name} and ${name} failed`
    : null;
};

/** Why a transfer cannot continue, as a clause; null if it can. */
export const whyBroken = (world: ReadWorld, vm: Machine, move: VmMove): string | null =>
  whyHostIsOut(world, move.from) ??
  whyHostIsOut(world, move.to) ??
  whySourceIsOut(world, vm, move) ??
  whyTargetIsOut(world, vm, move);
