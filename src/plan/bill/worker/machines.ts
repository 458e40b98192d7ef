/** The machines of the open datacenter, and what they need of a new design. */

import type { Host } from '../../../simulation/domain/records/hardware.ts';
import { guaranteedMB } from '../../../simulation/domain/hosts/memory.ts';
import { plannedMB } from '../../../simulation/domain/hosts/proposed-memory.ts';
import { isActive } from '../../../simulation/domain/machines/vm-status.ts';
import type { DesignWorkload } from '../../../simulation/domain/business-figures/designs.ts';
import { vmsLackingCapacity } from '../../../simulation/domain/import/evidence.ts';
import type { Vm, VmDisk } from '../../../simulation/domain/records/virtual-machines.ts';
import type { ScenarioVm } from '../../../simulation/domain/scenario.ts';
import { openDesign } from '../../../simulation/engine/business/figures/open-design.ts';
import { defaultDemandMB } from '../../../simulation/engine/hyperv/memory.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { isUnsized } from './invented.ts';
import type { Findings } from '../../../simulation/domain/import/findings.ts';

/**
 * A virtual machine as a workload, with its planned memory and peak processors (zero if it is off). `diskMB` is the space of
 * its files.
 */
export type WorkloadVm = DesignWorkload & {
  settings: Pick<ScenarioVm, 'name' | 'ramMB' | 'dynamicMemory' | 'diskMB' | 'disks' | 'state'>;
};

const dynamicMemoryOf = (world: World, { id, dynamicMemory }: Vm): ScenarioVm['dynamicMemory'] =>
  dynamicMemory && { ...dynamicMemory, demandMB: defaultDemandMB(world, id, dynamicMemory) };

/** Like `plannedMB`, for a machine of a running datacenter. */
export const plannedIn = (world: World, vm: Vm): number =>
  vm.dynamicMemory === null
    ? guaranteedMB(vm)
    : plannedMB({ ...vm, dynamicMemory: dynamicMemoryOf(world, vm) });

/**
 * Returns the space that a copy of the disk takes. With checkpoints or a parent, only the newest file's use is
 * recorded, so the full size counts.
 */
const copiedMB = ({ checkpoints }: Vm, { type, usedMB, sizeMB }: VmDisk): number =>
  type === 'dynamic' && checkpoints.length === 0 ? Math.floor(usedMB) : sizeMB;

export const disksMB = (vm: Vm): number =>
  Math.max(
    1_024,
    sumOf(vm.disks, (disk) => copiedMB(vm, disk)),
  );

/** Returns what the setup does not say, because it changes as the machine runs: its demand, its disks' use and its state. */
const presentSizeOf = (world: World, vm: Vm, runs: boolean): WorkloadVm['settings'] => ({
  name: vm.name,
  ramMB: vm.ramMB,
  dynamicMemory: dynamicMemoryOf(world, vm),
  diskMB: vm.disks.at(0)?.sizeMB ?? 1_024,
  disks: vm.disks.map((disk, i) => ({
    ...(disk.type === 'dynamic' ? { type: 'dynamic', usedMB: copiedMB(vm, disk) } : { type: 'fixed' }),
    ...(i > 0 && { sizeMB: disk.sizeMB }),
  })),
  state: runs ? 'running' : 'off',
});

/** Returns the machines that are off on purpose, and stay off in a new design. Empty if all machines are off. */
export const machinesOffOnPurpose = (world: World, imported: Findings | undefined): Set<Vm> => {
  const [all, waiting] = [Object.values(world.vms), vmsLackingCapacity(imported?.evidence)];
  const stopped = all.filter(
    (vm) => !isActive(vm.phase) && vm.outage?.planned !== false && !waiting.has(vm.name),
  );
  return new Set(stopped.length < all.length ? stopped : []);
};

export const estateOf = ({ cluster, hostGroup }: Host) => cluster ?? hostGroup;

/**
 * Groups the machines that may share hosts. Imported clusters stay separate, because the files do not say why they were
 * separated. Clusters with invented hosts are merged.
 */
export const machinesIn = (world: World, imported: Findings | undefined): WorkloadVm[][] => {
  const stopped = machinesOffOnPurpose(world, imported);
  const machines = openDesign(world).workloads.map((workload): WorkloadVm => {
    const vm = world.vms[workload.id];
    const runs = !stopped.has(vm);
    return {
      ...workload,
      ...(runs ? { ramMB: plannedIn(world, vm) } : { ramMB: 0, processors: 0 }),
      diskMB: disksMB(vm) + plannedIn(world, vm),
      settings: presentSizeOf(world, vm, runs),
    };
  });
  const keyOf = (host: Host) =>
    isUnsized(imported, host.cluster && world.clusters[host.cluster].name) ? 'proposed' : estateOf(host);
  return [
    ...Map.groupBy(machines, ({ id }) => imported && keyOf(world.hosts[world.vms[id].lastHost])).values(),
  ];
};

/** Our assumption: space for growth and checkpoints. */
const HEADROOM_FACTOR = 1.25;

export const spaceMB = (machines: readonly Pick<WorkloadVm, 'diskMB'>[]): number =>
  1_024 * Math.ceil((HEADROOM_FACTOR * sumOf(machines, ({ diskMB }) => diskMB)) / 1_024);
