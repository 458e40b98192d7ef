/** What a host needs in order to start or restore a virtual machine whose files it can open. */
import { guaranteedMB, vmMemoryMB } from '../../domain/hosts/memory.ts';
import { lacksIso } from '../../domain/machines/vm-devices.ts';
import { isCorrupt } from '../cluster/resources/configuration.ts';
import { freeSpaceMB } from '../hardware/lun-space.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { freeMemoryMB } from '../hardware/free-memory.ts';
import { needsMemoryFile } from './memory.ts';
import { hasProcessorsFor, offersWhatItUses } from './processors.ts';
import { homeLun, isFull, runningLimit } from './virtual-machine.ts';
import { can } from '../../domain/versions/versions.ts';

type Machine = ReadWorld['vms'][string];
type Host = ReadWorld['hosts'][string];

/** The event of a failed start, with its data. `most` is the maximum number of running machines. */
export type StartFailure =
  | { how: 'vmTooMany'; data: { most: number } }
  | { how: 'vmLacksProcessors'; data: { vcpus: number; logicalCpus: number } }
  | { how: 'vmIsoMissing'; data: { iso: string } }
  | { how: 'vmStartFailed'; data: { needMB: number; freeMB: number } }
  | { how: 'vmStateNotReserved'; data: { needMB: number; freeMB: number; lun: string } }
  | { how: 'vmRestoreFailed'; data: { saved: string; present: string } }
  | { how: 'vmNeedsClusterService' | 'vmStateUnfit' | 'vmStateUnreadable'; data: Record<string, never> };

/**
 * Returns why a saved state cannot be restored on a host, or null. It must be readable, and needs processors of the
 * same vendor with every feature that the machine found at its start. Compatibility mode, which 2008 lacks, relaxes the
 * features (rule R-81).
 */
const restoreFailure = (world: ReadWorld, vm: Machine, on: Host, saved: string): StartFailure | null => {
  const present = on.cpu.vendor;
  if (saved !== present) return { how: 'vmRestoreFailed', data: { saved, present } };
  if (!offersWhatItUses(on, vm)) return { how: 'vmStateUnfit', data: {} };
  return isCorrupt(world, 'savedStateCorrupt', vm.id) ? { how: 'vmStateUnreadable', data: {} } : null;
};

/**
 * Whether an unclustered machine cannot start because its host's cluster service is stopped (R-1840). A service that is
 * about to start, as after a boot, counts as running.
 */
const lacksClusterService = (world: ReadWorld, vm: Machine, { node, power, goingDown }: Host): boolean => {
  if (vm.group !== null || node === null || power.kind !== 'on' || goingDown !== null) return false;
  const { phase, cluster } = world.nodes[node];
  const { os } = world.clusters[cluster];
  const isNeeded = can(os, 'localStartNeedsService') && !can(os, 'localStartWithoutService');
  return isNeeded && phase.kind === 'stopped' && phase.restartAt === null;
};

/** Returns why a start on this host would fail now, or null. */
export const startFailure = (world: ReadWorld, vm: Machine, on: Host): StartFailure | null => {
  if (lacksClusterService(world, vm, on)) return { how: 'vmNeedsClusterService', data: {} };
  if (isFull(world, on)) return { how: 'vmTooMany', data: { most: runningLimit(world, on) } };
  if (!hasProcessorsFor(on, vm))
    return { how: 'vmLacksProcessors', data: { vcpus: vm.vcpus, logicalCpus: on.logicalCpus } };
  if (lacksIso(vm, on.id)) return { how: 'vmIsoMissing', data: { iso: vm.dvd!.iso } };
  const needMB = vmMemoryMB(guaranteedMB(vm));
  const freeMB = freeMemoryMB({ world }, on.id);
  if (needMB > freeMB) return { how: 'vmStartFailed', data: { needMB, freeMB: Math.max(0, freeMB) } };
  if (vm.phase.kind === 'saved') return restoreFailure(world, vm, on, vm.phase.cpu.vendor);
  const lun = homeLun(vm);
  const space = freeSpaceMB(world, lun);
  return space < vm.ramMB && needsMemoryFile(world, vm, on)
    ? { how: 'vmStateNotReserved', data: { needMB: vm.ramMB, freeMB: space, lun: world.luns[lun].name } }
    : null;
};
