import type { Scenario, ScenarioCluster, ScenarioLun, ScenarioVm } from '../../domain/scenario.ts';
import { versionWith } from '../../domain/versions/versions.ts';
import { canGrow, layDisks } from '../../domain/machines/virtual-disks.ts';
import { freeName } from '../../domain/setup/free-name.ts';
import type { ScenarioEdit, ScenarioEdits } from './edit.ts';

const lunsOf = ({ arrays }: Scenario): ScenarioLun[] => arrays.flatMap(({ luns }) => luns);

const clusterOf = ({ on }: ScenarioVm, { clusters }: Scenario) =>
  clusters.find(({ nodes }) => nodes.includes(on));

/** An edit of a setting that only highly available virtual machines have. */
const clustered =
  (edit: (vm: ScenarioVm, cluster: ScenarioCluster) => string | void): ScenarioEdit<ScenarioVm> =>
  (vm, scenario) => {
    const cluster = clusterOf(vm, scenario);
    return cluster && vm.highlyAvailable !== false
      ? edit(vm, cluster)
      : `${vm.name} is not highly available.`;
  };

const leaveLun = (vm: ScenarioVm, shared: ScenarioLun, scenario: Scenario): void => {
  const name = freeName(`LUN-${vm.name}`, lunsOf(scenario));
  // Appended, because LUNs are assigned to controllers in turn.
  scenario.arrays
    .find(({ luns }) => luns.includes(shared))!
    .luns.push({ name, sizeMB: shared.sizeMB, letter: null });
  vm.luns[vm.luns.indexOf(shared.name)] = name;
  for (const disk of vm.disks ?? []) {
    if (disk.lun === shared.name) disk.lun = name;
    if (disk.parent === shared.name) disk.parent = name;
  }
};

export const MACHINE_EDITS: ScenarioEdits<'vms'> = {
  separateLun: (vm, scenario) => {
    const ofOthers = new Set(scenario.vms.flatMap((other) => (other === vm ? [] : other.luns)));
    const shared = lunsOf(scenario).filter(({ name }) => vm.luns.includes(name) && ofOthers.has(name));
    if (shared.length === 0) return `${vm.name} does not share a LUN with another virtual machine.`;
    if (shared[0].inPool)
      return `The volumes of a storage pool share all drives, so ${vm.name} gains nothing from its own.`;
    for (const lun of shared) leaveLun(vm, lun, scenario);
  },
  fixedDisks: (vm, scenario) => {
    const luns = new Map(lunsOf(scenario).map((lun) => [lun.name, lun]));
    const growing = scenario.vms
      .flatMap((user) =>
        layDisks(user, (lun) => luns.get(lun)!.sizeMB).map((disk, place) => ({ disk, place, user })),
      )
      .filter(({ disk }) => canGrow(disk.type) && vm.luns.includes(disk.lun));
    if (growing.length === 0) return `The LUNs of ${vm.name} start without virtual hard disks that can grow.`;
    for (const { disk, place, user } of growing) {
      luns.get(disk.lun)!.sizeMB += disk.sizeMB - disk.usedMB;
      Object.assign(user.disks![place], { type: 'fixed', usedMB: null, growMBPerHour: 0, parent: null });
    }
  },
  highlyAvailable: (vm, scenario) => {
    if (!clusterOf(vm, scenario)) return `${vm.on}, the host of ${vm.name}, does not start in a cluster.`;
    if (vm.highlyAvailable !== false) return `${vm.name} is already highly available.`;
    vm.highlyAvailable = true;
    vm.startsWithHost = false;
    delete vm.startsIfRunning;
  },
  allOwners: clustered((vm) => {
    if (vm.possibleOwners.length === 0)
      return `All nodes are already possible owners of ${vm.name} at the start.`;
    vm.possibleOwners = [];
  }),
  autoStart: clustered((vm) => {
    if (vm.autoStart && vm.persistent && vm.priority !== 'none')
      return `${vm.name} already starts automatically.`;
    vm.autoStart = vm.persistent = true;
    if (vm.priority === 'none') delete vm.priority;
  }),
  heartbeatMonitoring: clustered((vm, cluster) => {
    if (vm.checkHeartbeat) return `The cluster already monitors the heartbeat of ${vm.name}.`;
    cluster.os = versionWith('guestHeartbeat', cluster.os);
    vm.checkHeartbeat = true;
  }),
  processorCompatibility: clustered((vm, cluster) => {
    if (vm.cpuCompatibility) return `${vm.name} already uses processor compatibility.`;
    cluster.os = versionWith('processorCompatibility', cluster.os);
    vm.cpuCompatibility = true;
  }),
  separateMonitor: clustered((vm) => {
    if (vm.policies?.separateMonitor) return `${vm.name} already starts with a separate Resource Monitor.`;
    vm.policies = { ...vm.policies, separateMonitor: true };
  }),
  saveWhenOffline: (vm) => {
    if (vm.offlineAction === 'save') return `${vm.name} already starts with the offline action Save.`;
    vm.offlineAction = 'save';
  },
  lessMemory: (vm) => {
    if (vm.dynamicMemory) return `${vm.name} uses Dynamic Memory, so its demand decides how much it has.`;
    // Hyper-V assigns memory in steps of 2 MB.
    vm.ramMB = 2 * Math.ceil(vm.ramMB / 4);
    if (vm.usedMB !== null) vm.usedMB = Math.ceil(vm.usedMB / 2);
  },
};
