/** Reads the settings of a virtual machine, without its host and its state. */
import { diskName } from '../../../domain/machines/disk-slots.ts';
import { GUESTS } from '../../../domain/machines/guests.ts';
import { adaptersOf, MAX_ADAPTERS, poolMac } from '../../../domain/machines/mac-addresses.ts';
import { DEMAND_BY_APP } from '../../../domain/machines/memory-settings.ts';
import type { Vm } from '../../../domain/records/virtual-machines.ts';
import { twinOf } from '../../../domain/replica/disks.ts';
import type { Replica, ScenarioReplica } from '../../../domain/replica/replica.ts';
import type { ScenarioVm } from '../../../domain/scenario.ts';
import { SECOND } from '../../../domain/units.ts';
import { defaultDemandMB } from '../../../engine/hyperv/memory.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { copied } from '../fields/field.ts';
import { ADAPTER_FIELDS, MEMORY_FIELDS, REPLICA_FIELDS, VM_FIELDS } from '../fields/machines.ts';
import { readDisks } from './disks.ts';
import type { Primary } from './primaries.ts';
import { readGroup, readOwnResource, readResource } from './roles.ts';
import { recordIn, unless, type Row, type Source } from './source.ts';
import { can } from '../../../domain/versions/versions.ts';
import { versionOn } from '../../../engine/hardware/version.ts';

const ONE_ADAPTER = [{ macType: 'static', dhcpReservation: false, connected: true, mac: undefined }];

/** Addresses from the pools are left out. They follow the place in the file, and could collide after a deletion. */
const readAdapters = (vm: Vm) => {
  const isOfPool = (mac: string) =>
    Array.from({ length: MAX_ADAPTERS }).some((_, place) => poolMac(vm.id, place) === mac);
  const adapters = adaptersOf(vm).map((it) => ({
    ...copied(it, ADAPTER_FIELDS),
    mac: it.macType === 'dynamic' || isOfPool(it.mac) ? undefined : it.mac,
  }));
  return unless(ONE_ADAPTER, adapters);
};

const readMemory = (world: World, { id, app, guest, ramMB, usedMB, dynamicMemory }: Vm) => ({
  usedMB: unless(Math.round(ramMB * GUESTS[guest].memoryFraction), usedMB),
  dynamicMemory: dynamicMemory
    ? {
        ...copied(dynamicMemory, MEMORY_FIELDS),
        demandMB: unless(DEMAND_BY_APP[app], defaultDemandMB(world, id, dynamicMemory)),
      }
    : undefined,
});

/** A replication starts paused, or without its first copy, only if it has been so all along. */
const startStateOf = (now: Replica, before: Replica | undefined): ScenarioReplica['state'] => {
  const waits = now.stage === 'ready' && !now.firstCopy && (before?.stage ?? 'ready') === 'ready';
  if (waits) return 'ReadyForInitialReplication';
  return now.paused === 'suspended' && before?.paused === 'suspended' ? 'Suspended' : 'Replicating';
};

const readReplica = ({ world, first }: Source, vm: Vm, replica: Replica) => {
  const { host, machine } = replica;
  // A copy on a shared volume belongs to its cluster, even if its host was evicted.
  const lun = world.luns[machine.luns[0]];
  const cluster = replica.cluster ?? (lun.kind === 'plain' ? null : lun.cluster);
  const end = cluster ? world.clusters[cluster] : world.hosts[host];
  const accepts = end.replicaServer !== undefined && (cluster !== null || world.hosts[host].cluster === null);
  return {
    ...copied(replica, REPLICA_FIELDS),
    to: end.name,
    lun: lun.name,
    isRefused: !accepts || undefined,
    excludedDisks: vm.disks.slice(1).flatMap((disk) => (twinOf(machine, disk) ? [] : diskName(vm, disk))),
    state: startStateOf(replica, recordIn(first.vms, vm.id)?.replica),
  };
};

/** A failover to a replica removes the resources of the primary, so only the file still has this one. */
const readConfiguration = (source: Source, { vm, resource, isFailedOver }: Primary) => {
  const world = isFailedOver ? source.first : source.world;
  const own = recordIn(world.vms, vm.id)?.resource;
  const configuration = (own ? world.resources[own].dependsOn : [])
    .map((id) => world.resources[id])
    .find(({ type }) => type === 'Virtual Machine Configuration');
  return readOwnResource(source.world, configuration, isFailedOver && own ? world.resources[own] : resource);
};

export const readMachine = (source: Source, primary: Primary): Row<ScenarioVm> => {
  const { world } = source;
  const { vm, cluster, host } = primary;
  const { dvd, integration } = vm;
  const os = cluster === null ? versionOn(world, host) : world.clusters[cluster].os;
  // The default of a file is highly available, which means nothing to a machine that no cluster has a part in.
  const isAlone =
    world.hosts[host].cluster === null && vm.luns.every((lun) => world.luns[lun].cluster === null);
  return {
    ...copied(vm, VM_FIELDS),
    // A machine can move to a host of 2008 with these settings, which have no effect there and no place in its file.
    checkHeartbeat: vm.checkHeartbeat && can(os, 'guestHeartbeat'),
    cpuCompatibility: vm.cpuCompatibility && can(os, 'processorCompatibility'),
    ...readMemory(world, vm),
    ...readDisks(source, vm),
    ...readGroup(world, primary.group),
    ...readResource(world, primary.resource),
    configurationResource: readConfiguration(source, primary),
    highlyAvailable: vm.esx?.restarts ?? (cluster !== null || isAlone),
    changesMBPerHour: vm.changesMBh,
    integrationServices: vm.integrationServices && (Object.values(integration).every(Boolean) || integration),
    // A cluster ignores the start action of its machines, and a file cannot have one for them.
    startsWithHost: cluster === null && vm.startsWithHost,
    startsIfRunning: (cluster === null && vm.startsIfRunning) || undefined,
    startDelaySeconds: vm.startDelayMs / SECOND || undefined,
    adapters: vm.adapters ? readAdapters(vm) : undefined,
    dvd: dvd ? { iso: dvd.iso, source: dvd.host ? 'host' : 'library' } : undefined,
    replica: vm.replica && readReplica(source, vm, vm.replica),
  };
};
