/** Sizes volumes to what is stored on them, so that the user enters only machines and the size of the storage. */
import { sumOf } from '../../../../lib/format/numbers.ts';
import { layDisks } from '../../../../simulation/domain/machines/virtual-disks.ts';
import { driveMB, volumeLayoutOf, defaultResiliency } from '../../../../simulation/domain/pools/layouts.ts';
import type { Scenario, ScenarioArray, ScenarioLun } from '../../../../simulation/domain/scenario.ts';
import { allocatedMB, defaultCapacityMB } from '../../../../simulation/domain/storage/array-capacity.ts';
import { isAssumed } from '../../../../simulation/domain/setup/assumed.ts';
import { GB } from './amounts.ts';

/** A volume that has to grow gets this multiple of its contents, if its storage has the room. */
const HEADROOM = 1.25;

/** The MB that each volume must hold: disks, the memory of saved states, and replicas. */
export const volumeNeeds = ({ vms, arrays, hosts, clusters }: Scenario): Map<string, number> => {
  const sizes = new Map(arrays.flatMap(({ luns }) => luns.map(({ name, sizeMB }) => [name, sizeMB])));
  const defaults = new Map([...hosts, ...clusters].map((it) => [it.name, it.replicaServer?.lun]));
  const needs = new Map<string, number>();
  const add = (lun: string | undefined, mb: number) => lun && needs.set(lun, (needs.get(lun) ?? 0) + mb);
  for (const vm of vms) {
    add(vm.luns.at(0), vm.ramMB);
    const disks = layDisks(vm, (lun) => sizes.get(lun) ?? 0);
    for (const { lun, usedMB } of disks) add(lun, usedMB);
    if (vm.replica)
      add(
        vm.replica.lun ?? defaults.get(vm.replica.to),
        sumOf(disks, ({ usedMB }) => usedMB),
      );
  }
  return needs;
};

/** The space for volumes, MB. A pool's depends on the copies that it keeps. */
export const capacityOf = (array: ScenarioArray, { clusters }: Scenario): number => {
  const { pool, luns, capacityMB } = array;
  if (!pool) return capacityMB ?? defaultCapacityMB(array, allocatedMB(luns));
  const servers = clusters.find(({ name }) => name === pool.cluster)?.nodes.length ?? 0;
  const resiliencies =
    luns.length > 0 ? luns.map((it) => it.inPool!.resiliency) : [defaultResiliency(servers)];
  const footprint = Math.max(...resiliencies.map((it) => volumeLayoutOf(it, servers, pool).footprint));
  return Math.floor((servers * pool.drives * driveMB(pool)) / footprint);
};

/** Takes from each volume the same share of its free space, until all fit. */
const shrink = (
  luns: readonly ScenarioLun[],
  capacityMB: number,
  needs: ReadonlyMap<string, number>,
): void => {
  const minOf = ({ name, sizeMB }: ScenarioLun) => Math.max(needs.get(name) ?? 0, Math.min(sizeMB, GB));
  const minMB = sumOf(luns, minOf);
  const freeMB = allocatedMB(luns) - minMB;
  const share = freeMB > 0 ? Math.max(0, capacityMB - minMB) / freeMB : 0;
  for (const lun of luns) lun.sizeMB = minOf(lun) + Math.floor((lun.sizeMB - minOf(lun)) * share);
};

export const growsFreely = (array: ScenarioArray): boolean =>
  !array.pool && (array.capacityMB === undefined || isAssumed(array, 'capacityMB'));

const makeRoom = (array: ScenarioArray | undefined, neededMB: number): void => {
  if (array?.capacityMB !== undefined && growsFreely(array) && array.capacityMB < neededMB)
    array.capacityMB = defaultCapacityMB(array, neededMB);
};

const signaturesOf = (scenario: Scenario): string[] => {
  const needs = volumeNeeds(scenario);
  return scenario.arrays.map(
    (it) =>
      `${sumOf(it.luns, ({ name }) => needs.get(name) ?? 0)} ${allocatedMB(it.luns)} ${capacityOf(it, scenario)}`,
  );
};

/** Returns the storage whose contents or size differ from `before`, whatever its name. */
export const changedArrays = (scenario: Scenario, before: Scenario): ScenarioArray[] => {
  const [now, unchanged] = [signaturesOf(scenario), new Set(signaturesOf(before))];
  return scenario.arrays.filter((_, i) => !unchanged.has(now[i]));
};

export const fitVolumes = (scenario: Scenario, before: Scenario): void => {
  const [needs, earlier] = [volumeNeeds(scenario), volumeNeeds(before)];
  const replicas = Map.groupBy(scenario.vms, ({ replica }) => replica?.lun);
  for (const array of changedArrays(scenario, before)) {
    const was = before.arrays.find(({ name }) => name === array.name);
    const isLarger = was !== undefined && capacityOf(array, scenario) > capacityOf(was, before);
    for (const lun of array.luns) {
      const neededMB = needs.get(lun.name) ?? 0;
      // After a failover, each replica may need a file for its memory.
      const wantedMB = neededMB + sumOf(replicas.get(lun.name) ?? [], ({ ramMB }) => ramMB);
      const mayGrow = (isLarger && lun.kind !== 'plain') || neededMB > (earlier.get(lun.name) ?? 0);
      const isTight = mayGrow && wantedMB * 1.1 > lun.sizeMB;
      if (isTight || neededMB > lun.sizeMB) lun.sizeMB = Math.ceil((wantedMB * HEADROOM) / GB) * GB;
    }
    const capacityMB = capacityOf(array, scenario);
    if (!growsFreely(array) && allocatedMB(array.luns) > capacityMB) shrink(array.luns, capacityMB, needs);
    makeRoom(array, allocatedMB(array.luns));
    makeRoom(
      scenario.arrays.find(({ name }) => name === array.replication?.to),
      allocatedMB(array.luns),
    );
  }
};
