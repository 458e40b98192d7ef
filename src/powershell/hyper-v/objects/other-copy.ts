/**
 * The "other copy" of a replicated virtual machine: its replica, or after a failover its former primary. The simulation
 * stores little about it, so its object has few properties, and is refused wherever the VM record would be read.
 */
import { diskName, diskSlotOf } from '../../../simulation/domain/machines/disk-slots.ts';
import { vmVersionOf } from '../../../simulation/domain/machines/vm-versions.ts';
import { isRemovedAt, ownEnd } from '../../../simulation/domain/replica/replica.ts';
import { guidOf } from '../../../simulation/domain/text/guid.ts';
import { recoveryPointName } from '../../../simulation/domain/terms/vmm-names.ts';
import type { Connection } from '../../connection/connection.ts';
import { objectType } from '../../connection/definitions.ts';
import { gone } from '../../connection/errors.ts';
import type { ApiRecord } from '../../connection/records.ts';
import { DateTime, TimeSpan } from '../../language/values.ts';
import { hostById, hostRefOf, type VmRef } from '../../vmm/inventory.ts';
import { folderOn, slotPartsOf } from '../../vmm/objects/devices.ts';
import { from, type Properties } from '../../vmm/objects/properties.ts';
import { BYTES_PER_MB } from '../../vmm/values.ts';
import { DRIVE_TABLE } from './devices.ts';
import { HYPER_V, NOT_REPLICATED, VM_STATE } from './machine.ts';

export type ReplicatedVm = ApiRecord<'vms'> & { replica: NonNullable<ApiRecord<'vms'>['replica']> };

export const replicatedMachinesIn = async (c: Connection): Promise<ReplicatedVm[]> =>
  (await c.list('vms')).filter((vm): vm is ReplicatedVm => vm.replica !== undefined);

export const otherCopyOf = async (c: Connection, vm: ReplicatedVm): Promise<VmRef> => ({
  ...c.ref('vms', vm),
  os: (await hostRefOf(c, await hostById(c, vm.replica.host))).os,
  isOtherCopy: true,
});

/** Returns the VM record, which describes both copies. Throws if the other copy no longer exists. */
export async function replicatedOf(
  c: Connection,
  { kind, id, name, mark, jumps }: VmRef,
): Promise<ReplicatedVm> {
  const vm = await c.record({ kind, id, name, mark, jumps });
  if (!vm.replica) throw gone(`The other copy of ${vm.name}`);
  return vm as ReplicatedVm;
}

export const otherMode = ({ replica }: ReplicatedVm) => (replica.mode === 'Primary' ? 'Replica' : 'Primary');
export const otherRuns = ({ replica }: ReplicatedVm): boolean => replica.trouble === 'twoCopies';

/** Whether replication is still enabled on the copy with this mode. */
export const isEnabledAt = ({ replica }: ReplicatedVm, mode: ReplicatedVm['replica']['mode']): boolean =>
  !isRemovedAt(replica, ownEnd({ mode }));

const statusOf = async (c: Connection, vm: ReplicatedVm) =>
  isEnabledAt(vm, otherMode(vm))
    ? (await c.read('replica', { params: { vm: vm.id } })).other
    : NOT_REPLICATED;

const OWN = from(replicatedOf, {
  Name: ({ name }) => name,
  VMName: ({ name }) => name,
  State: (vm) => VM_STATE.of(otherRuns(vm) ? 'Running' : 'Off'),
  Status: () => 'Operating normally',
  ComputerName: async ({ replica }, c) => (await hostById(c, replica.host)).name,
  CPUUsage: () => 0,
  ProcessorCount: ({ replica }) => replica.machine.vcpus,
  MemoryAssigned: () => 0,
  MemoryStartup: ({ replica }) => replica.machine.ramMB * BYTES_PER_MB,
  Uptime: async ({ replica }, c) => {
    const now = await c.now();
    return new TimeSpan(now - (replica.former?.runsSince ?? now));
  },
  IsClustered: ({ replica }) => replica.cluster !== null,
  Id: ({ id }) => guidOf(id),
  VMId: ({ id }) => guidOf(id),
  Version: ({ replica }, _, { os }) => vmVersionOf(replica.machine, os),
  Generation: ({ generation }) => generation ?? 1,
  ReplicationState: async (vm, c) => (await statusOf(c, vm)).state,
  ReplicationHealth: async (vm, c) => (await statusOf(c, vm)).health,
  ReplicationMode: async (vm, c) => (await statusOf(c, vm)).mode,
});

/** Wraps a virtual machine's properties so that each also describes its other copy, or is absent for that copy. */
export const withOtherCopy = (properties: Properties<VmRef>): Properties<VmRef> =>
  Object.fromEntries(
    Object.entries(properties).map(([name, definition]) => {
      const property = typeof definition === 'function' ? { get: definition } : definition;
      const own = Object.hasOwn(OWN, name) ? OWN[name] : null;
      const get = (vm: VmRef, c: Connection) => (vm.isOtherCopy ? own! : property).get(vm, c);
      const absent = (vm: VmRef, c: Connection) =>
        vm.isOtherCopy && !own
          ? `${name} is not simulated for a replica or a former primary.`
          : (property.absent?.(vm, c) ?? null);
      return [name, { ...property, get, absent }];
    }),
  );

/** A disk of the other copy. Like a recovery point, it holds the values from when the cmdlet ran. */
export type OtherDrive = { vm: ReplicatedVm; computer: string; place: string; path: string; sizeMB: number };

export const otherDrivesOf = async (c: Connection, vm: ReplicatedVm): Promise<OtherDrive[]> => {
  const { name: computer } = await hostById(c, vm.replica.host);
  return Promise.all(
    vm.replica.machine.disks.map(async (disk) => ({
      vm,
      computer,
      place: diskSlotOf(disk),
      path: `${await folderOn(c, vm, disk.lun)}\\${diskName(vm, disk)}.vhdx`,
      sizeMB: disk.sizeMB,
    })),
  );
};

export const OtherHardDiskDrive = objectType<OtherDrive>({
  name: 'Microsoft.HyperV.PowerShell.HardDiskDrive',
  module: HYPER_V,
  properties: {
    VMName: ({ vm }) => vm.name,
    ComputerName: ({ computer }) => computer,
    ControllerType: (drive) => slotPartsOf(drive).bus,
    ControllerNumber: (drive) => slotPartsOf(drive).channel,
    ControllerLocation: (drive) => slotPartsOf(drive).position,
    Path: ({ path }) => path,
  },
  table: DRIVE_TABLE,
});

/** `date` is `at` in local time, as `Connection.date` returns it. */
export type RecoveryPointData = { vm: VmRef; at: number; date: number; name: string };

export const RecoveryPoint = objectType<RecoveryPointData>({
  name: 'Microsoft.HyperV.PowerShell.VMSnapshot',
  module: HYPER_V,
  text: ({ name }) => name,
  properties: {
    VMName: ({ vm }) => vm.name,
    Name: ({ name }) => name,
    SnapshotType: () => 'Replica',
    CreationTime: ({ date }) => new DateTime(date),
  },
  table: ['VMName', 'Name', 'SnapshotType', 'CreationTime'],
});

/** Returns a replica's recovery points, oldest first. A former primary has none. */
export async function recoveryPointsOf(c: Connection, vm: ReplicatedVm): Promise<RecoveryPointData[]> {
  if (otherMode(vm) !== 'Replica' || !isEnabledAt(vm, 'Replica')) return [];
  const [{ points }, copy] = [await c.read('replica', { params: { vm: vm.id } }), await otherCopyOf(c, vm)];
  return Promise.all(
    points.toReversed().map(async ({ at }) => {
      const date = await c.date(at);
      return { vm: copy, at, date, name: recoveryPointName(vm.name, date) };
    }),
  );
}
