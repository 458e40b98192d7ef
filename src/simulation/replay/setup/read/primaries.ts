/** Finds the virtual machines of a setup, each as its primary copy. */
import type { ClusterId, HostId } from '../../../domain/ids.ts';
import { adaptersOf } from '../../../domain/machines/mac-addresses.ts';
import { isUnderCreation } from '../../../domain/machines/vm-status.ts';
import { versionToStore } from '../../../domain/machines/vm-versions.ts';
import type { Group } from '../../../domain/records/groups.ts';
import type { Vm } from '../../../domain/records/virtual-machines.ts';
import type { Replica } from '../../../domain/replica/replica.ts';
import { versionOn } from '../../../engine/hardware/version.ts';
import { owningHostOf } from '../../../engine/hyperv/vm-files.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { DEFAULT_GROUP, DEFAULT_RESOURCE, type ResourceSettings } from './roles.ts';
import { recordIn, type Source } from './source.ts';

export type Primary = {
  vm: Vm;
  host: HostId;
  /** null: it is not highly available. */
  cluster: ClusterId | null;
  group: Group;
  resource: ResourceSettings;
  /** The record stands for the replica now, so its resources and its power are not those of the primary. */
  isFailedOver: boolean;
};

const inPlace = (world: World, vm: Vm): Primary => ({
  vm,
  host: owningHostOf(world, vm.id) ?? vm.lastHost,
  cluster: vm.group && world.groups[vm.group].cluster,
  group: vm.group ? world.groups[vm.group] : DEFAULT_GROUP,
  resource: vm.resource ? world.resources[vm.resource] : DEFAULT_RESOURCE,
  isFailedOver: false,
});

/** A failover connects or disconnects all adapters alike, so only the file still knows which were connected. */
const adaptersBefore = ({ first }: Source, vm: Vm, { connected }: Replica): Vm['adapters'] => {
  const before = recordIn(first.vms, vm.id)?.adapters;
  const isKnown = before?.some((it) => it.connected) === connected;
  return adaptersOf(vm).map((it, i) => ({
    ...it,
    connected: (isKnown ? before[i] : null)?.connected ?? connected,
  }));
};

/** Swaps the two copies back, as canceling the failover would. */
const beforeFailover = (source: Source, vm: Vm, replica: Replica): Primary => {
  const { machine, host, cluster, role } = replica;
  const running = inPlace(source.world, vm);
  const other: Replica = {
    ...replica,
    host: running.host,
    cluster: running.cluster,
    machine: { ...machine, luns: vm.luns, disks: vm.disks },
    connected: adaptersOf(vm).some((it) => it.connected),
    failoverAddress: replica.address,
  };
  const configurationVersion = versionToStore(machine.configurationVersion, versionOn(source.world, host));
  return {
    vm: {
      ...vm,
      ...machine,
      configurationVersion,
      adapters: adaptersBefore(source, vm, replica),
      replica: other,
    },
    host,
    cluster,
    group: { ...DEFAULT_GROUP, ...role?.group },
    resource: role ?? DEFAULT_RESOURCE,
    isFailedOver: true,
  };
};

const primaryOf = (source: Source, vm: Vm): Primary => {
  const { replica } = vm;
  if (replica?.removedAt) return inPlace(source.world, { ...vm, replica: undefined });
  return replica?.mode === 'Replica' ? beforeFailover(source, vm, replica) : inPlace(source.world, vm);
};

/** Leaves out machines that are still being created, and those of a test failover. */
export const primariesIn = (source: Source): Primary[] =>
  Object.values(source.world.vms).flatMap((vm) =>
    vm.testOf || isUnderCreation(vm) ? [] : primaryOf(source, vm),
  );
