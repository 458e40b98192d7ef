/** What every new design takes over from the open datacenter: its machines, servers, services and figures. */

import { withMachines } from '../../../simulation/domain/services/parts.ts';
import { stopOf } from '../../../simulation/domain/outages/freezes.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import { guaranteedMB } from '../../../simulation/domain/hosts/memory.ts';
import { plannedMB } from '../../../simulation/domain/hosts/proposed-memory.ts';
import { isActive } from '../../../simulation/domain/machines/vm-status.ts';
import type { DesignWorkload } from '../../../simulation/domain/business-figures/designs.ts';
import { vmsLackingCapacity } from '../../../simulation/domain/import/evidence.ts';
import { hasRealNames } from '../../../simulation/domain/import/real-names.ts';
import type { Vm, VmDisk } from '../../../simulation/domain/records/virtual-machines.ts';
import type { Scenario, ScenarioServer, ScenarioVm } from '../../../simulation/domain/scenario.ts';
import { HOUR } from '../../../simulation/domain/units.ts';
import type { ImportFindings } from '../../risks/model/analysis.ts';
import { listedAmounts } from '../../../simulation/engine/business/figures/figures.ts';
import { openDesign } from '../../../simulation/engine/business/figures/open-design.ts';
import { presentServices } from '../../../simulation/engine/business/services/defined.ts';
import { defaultDemandMB } from '../../../simulation/engine/hyperv/memory.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { isUnsized } from './invented.ts';

/**
 * A virtual machine as a workload, with its planned memory and peak processors (zero if it is off). `diskMB` is the space of
 * its files.
 */
export type WorkloadVm = DesignWorkload & { settings: Omit<ScenarioVm, 'on' | 'luns'> };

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

/** Returns a machine's settings without its ties to the old hosts or storage, such as owners and pass-through disks. */
const settingsOf = (world: World, vm: Vm, runs: boolean): WorkloadVm['settings'] => {
  const { name, guest, app, ramMB, vcpus, offlineAction, integrationServices, generation, load } = vm;
  return {
    name,
    guest,
    app,
    ramMB,
    vcpus,
    offlineAction,
    integrationServices,
    ...(generation && { generation }),
    ...(load && { load }),
    dynamicMemory: dynamicMemoryOf(world, vm),
    checkHeartbeat: vm.checkHeartbeat,
    usedMB: Math.min(ramMB, vm.usedMB),
    changesMBPerHour: vm.changesMBh,
    diskMB: vm.disks.at(0)?.sizeMB ?? 1_024,
    disks: vm.disks.map((disk, i) => ({
      ...(disk.type === 'dynamic' ? { type: 'dynamic', usedMB: copiedMB(vm, disk) } : { type: 'fixed' }),
      ...(i > 0 && { sizeMB: disk.sizeMB }),
    })),
    state: runs ? 'running' : 'off',
    preferredOwners: [],
    possibleOwners: [],
    antiAffinity: vm.group === null || vm.guestCluster ? [] : [...world.groups[vm.group].antiAffinity],
    autoStart: true,
    persistent: true,
    failoverThreshold: null,
    failoverPeriodMs: 6 * HOUR,
  };
};

/** Returns the machines that are off on purpose, and stay off in a new design. Empty if all machines are off. */
export const machinesOffOnPurpose = (world: World, imported: ImportFindings | undefined): Set<Vm> => {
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
export const machinesIn = (world: World, imported: ImportFindings | undefined): WorkloadVm[][] => {
  const stopped = machinesOffOnPurpose(world, imported);
  const machines = openDesign(world).workloads.map((workload): WorkloadVm => {
    const vm = world.vms[workload.id];
    const runs = !stopped.has(vm);
    return {
      ...workload,
      ...(runs ? { ramMB: plannedIn(world, vm) } : { ramMB: 0, processors: 0 }),
      diskMB: disksMB(vm) + plannedIn(world, vm),
      settings: settingsOf(world, vm, runs),
    };
  });
  const keyOf = (host: Host) =>
    isUnsized(imported, host.cluster && world.clusters[host.cluster].name) ? 'proposed' : estateOf(host);
  return [
    ...Map.groupBy(machines, ({ id }) => imported && keyOf(world.hosts[world.vms[id].lastHost])).values(),
  ];
};

/** Returns the servers. Physical ones in other sites are left out, unless no server would remain. */
export const designServersOf = ({ servers, hosts, vms }: World): ScenarioServer[] => {
  const [all, [{ site: first }]] = [Object.values(servers), Object.values(hosts)];
  const near = all.filter(({ vm, site }) => vm !== null || site === null || site === first);
  return (near.length > 0 ? near : all).map(({ name, roles, vm }) => ({
    name,
    roles,
    vm: vm && vms[vm].name,
    reachableAtMs: 0,
  }));
};

const servicesOf = (world: World, servers: readonly ScenarioServer[]): Scenario['services'] => {
  const services = presentServices(world)
    .map((original) => {
      const isKept = (id: string) =>
        !Object.hasOwn(world.servers, id) || servers.some((it) => it.name === world.servers[id].name);
      const nameOf = (id: string) => (world.vms[id] ?? world.guestClusters[id] ?? world.servers[id])?.name;
      const {
        machines,
        parts,
        from: _from,
        until: _until,
        ...service
      } = withMachines(
        original,
        original.machines.filter((id) => isKept(id) && nameOf(id)),
      );
      const namesIn = (table: Record<string, { name: string }>) =>
        machines.flatMap((id) => (Object.hasOwn(table, id) ? table[id].name : []));
      return {
        ...service,
        vms: namesIn(world.vms),
        guestClusters: namesIn(world.guestClusters),
        servers: namesIn(world.servers),
        ...(parts && { parts: parts.map((part) => part.map(nameOf)) }),
      };
    })
    .filter((it) => it.vms.length + it.guestClusters.length + it.servers.length > 0);
  const names = new Set(services.map(({ name }) => name));
  return services.map((it) => ({
    ...it,
    needs: it.needs.filter(({ service }) => names.has(service)),
    uses: it.uses.filter((name) => names.has(name)),
  }));
};

/** The datacenter without hardware and virtual machines. */
export const companyIn = (world: World, file: Scenario): Scenario => {
  const servers = designServersOf(world);
  const perHour = Object.fromEntries(listedAmounts(world).map((it) => [it.name, it.perHour]));
  return {
    name: file.name,
    description: '',
    seed: file.seed,
    startsAt: file.startsAt,
    timing: file.timing,
    networks: [],
    hosts: [],
    arrays: [],
    clusters: [],
    vms: [],
    guestClusters: Object.values(world.guestClusters).flatMap(
      ({ name, kind, quorumModel, members, lastActive, lun, outage }) =>
        // A datacenter file cannot describe a stopped guest cluster, so it is left out.
        stopOf({ outage })
          ? []
          : {
              name,
              kind,
              quorumModel,
              members: members.map(({ vm }) => world.vms[vm].name),
              active: world.vms[lastActive].name,
              lun: lun && world.luns[lun].name,
              keepApart: true,
            },
    ),
    servers,
    ...(world.services && { services: servicesOf(world, servers) }),
    ...(world.money && { money: { ...world.money, perHour } }),
    ...(file.customers &&
      world.customers && { customers: { ...file.customers, count: world.customers.count } }),
    ...(hasRealNames(file) && { realNames: true }),
    orders: [],
    randomFaults: [],
    expect: [],
    untilMs: file.untilMs,
  };
};

export const demandIn = (world: World, imported: ImportFindings | undefined) => {
  const all = machinesIn(world, imported).flat();
  return {
    ramMB: sumOf(all, (it) => it.ramMB),
    vcpus: sumOf(all, (it) => it.ramMB && it.vcpus),
    busy: Math.round(sumOf(all, (it) => it.processors)),
  };
};
