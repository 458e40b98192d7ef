/** Whether the replicas on a host or cluster could start there, and what Setup does to give them room. */
import { sumOf } from '../../../../lib/format/numbers.ts';
import { parentMB, vmMemoryMB } from '../../../../simulation/domain/hosts/memory.ts';
import { memoryFileAtStartMB } from '../../../../simulation/domain/machines/start-space.ts';
import type { Scenario, ScenarioVm } from '../../../../simulation/domain/scenario.ts';
import { isAssumed } from '../../../../simulation/domain/setup/assumed.ts';
import { isLocalDisks } from '../../../../simulation/domain/storage/local-disks.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { followNames } from '../../../../simulation/scenario/references.ts';
import { GB, gbText } from './amounts.ts';
import { capacityOf, changedArrays, growsFreely, volumeNeeds } from './fit-volumes.ts';
import { hostsOf, ownersIn, removeFrom, type Owner, type Workspace } from './workspace.ts';

/** The largest volume that Windows can format for virtual disks. */
const MAX_VOLUME_MB = 64 * GB * GB;

/** The user enters one size for the disks of a host, so its replicas share one volume, and thereby all free space. */
export const joinReplicaVolumes = ({ scenario }: Workspace, before: Scenario): void => {
  const own = new Set(scenario.vms.flatMap(({ luns }) => luns));
  const needs = volumeNeeds(scenario);
  for (const array of changedArrays(scenario, before).filter(isLocalDisks)) {
    const luns = array.luns.filter(({ name, letter }) => !own.has(name) && !letter);
    if (luns.length === 0 || sumOf(luns, ({ name }) => needs.get(name) ?? 0) > MAX_VOLUME_MB / 2) continue;
    const [first, ...others] = luns;
    const sizeMB = growsFreely(array) ? sumOf(luns, (it) => it.sizeMB) : capacityOf(array, scenario);
    first.sizeMB = Math.min(MAX_VOLUME_MB, sizeMB);
    followNames(scenario, 'lun', new Map(others.map(({ name }) => [name, first.name])));
    removeFrom(array.luns, others);
  }
};

/** Our proposed replicas give way to the size that the user has entered for their storage. */
export const dropProposedReplicas = ({ scenario }: Workspace, before: Scenario): void => {
  for (const array of changedArrays(scenario, before).filter((it) => !growsFreely(it))) {
    const [needs, names] = [volumeNeeds(scenario), new Set(array.luns.map(({ name }) => name))];
    let excessMB = sumOf([...names], (name) => needs.get(name) ?? 0) - capacityOf(array, scenario);
    const proposed = scenario.vms.filter(
      (vm) => isAssumed(vm, 'replica') && names.has(vm.replica?.lun ?? ''),
    );
    if (excessMB <= 0) continue;
    excessMB += sumOf(proposed, ({ ramMB }) => ramMB);
    for (const vm of proposed.toReversed()) {
      if (excessMB <= 0) break;
      excessMB -= vm.diskMB + vm.ramMB;
      delete vm.replica;
    }
  }
};

/** The file is valid all the same, because real datacenters have these flaws. `saving`: the machines with a memory file. */
export type ReplicaWarning = { text: string; saving?: string[] };

const lackOfSpace = ({ scenario }: Workspace, owner: Owner, vms: readonly ScenarioVm[]): ReplicaWarning[] => {
  const needs = volumeNeeds(scenario);
  const luns = new Map(scenario.arrays.flatMap((it) => it.luns).map((it) => [it.name, it]));
  const fileMB = (vm: ScenarioVm) => memoryFileAtStartMB(vm, owner.os);
  const byVolume = Map.groupBy(vms.filter(fileMB), ({ replica }) => replica!.lun ?? owner.replicaServer?.lun);
  return [...byVolume].flatMap(([lun = '', own]) => {
    const [freeMB, neededMB] = [
      (luns.get(lun)?.sizeMB ?? Infinity) - (needs.get(lun) ?? 0),
      sumOf(own, fileMB),
    ];
    if (neededMB <= freeMB) return [];
    const names = own.map(({ name }) => name);
    const canAvoid = own.every((vm) => fileMB({ ...vm, offlineAction: 'shutDown' }) === 0);
    return {
      text: `Not all replicas can start on ${owner.name}: ${gbText(Math.max(0, freeMB))} of disk are free, and saving the memory of ${listed(names)} takes ${gbText(neededMB)}.`,
      ...(canAvoid && { saving: names }),
    };
  });
};

const lackOfMemory = (workspace: Workspace, owner: Owner, vms: readonly ScenarioVm[]): ReplicaWarning[] => {
  const own = workspace.scenario.vms.filter(
    ({ on, state }) => state === 'running' && workspace.ownerOf(on) === owner,
  );
  const memoryOf = (machines: readonly ScenarioVm[]) => sumOf(machines, ({ ramMB }) => vmMemoryMB(ramMB));
  const freeMB = sumOf(hostsOf(workspace, owner), (it) => it.ramMB - parentMB(it)) - memoryOf(own);
  if (memoryOf(vms) <= freeMB) return [];
  const [free, needed] = [Math.max(0, Math.floor(freeMB / GB)), Math.ceil(memoryOf(vms) / GB)];
  return [
    {
      text: `Not all replicas can start on ${owner.name}: ${gbText(free * GB)} of memory are free, and they need ${gbText(needed * GB)}.`,
    },
  ];
};

/** Concerns only replicas that the user chose. */
export const replicaWarnings = (workspace: Workspace): ReplicaWarning[] => {
  const chosen = workspace.scenario.vms.filter(
    (vm) => vm.replica && vm.state === 'running' && !isAssumed(vm, 'replica'),
  );
  const byTarget = Map.groupBy(chosen, ({ replica }) => replica!.to);
  return ownersIn(workspace).flatMap((owner) => {
    const vms = byTarget.get(owner.name);
    return vms ? [...lackOfSpace(workspace, owner, vms), ...lackOfMemory(workspace, owner, vms)] : [];
  });
};
