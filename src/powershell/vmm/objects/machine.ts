/** The properties that VMM has for a virtual machine. */
import type { ShownVmStatus, VmReading } from '../../../simulation/domain/terms/console-status.ts';
import { allFilesMB } from '../../../simulation/domain/storage/file-sizes.ts';
import { GUESTS } from '../../../simulation/domain/machines/guests.ts';
import { guidOf } from '../../../simulation/domain/text/guid.ts';
import type { JobId, VmId } from '../../../simulation/domain/ids.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import type { StartAction } from '../../../simulation/domain/machines/vm-settings.ts';
import { START_VALUES, STOP_VALUES } from '../../../simulation/domain/terms/vmm-names.ts';
import type { Connection } from '../../connection/connection.ts';
import type { ApiRecord } from '../../connection/records.ts';
import { enumType } from '../../language/values.ts';
import { folderOf, hostById, readingOf, type VmRef } from '../inventory.ts';
import { BYTES_PER_MB } from '../values.ts';
import { adaptersIn, checkpointFrom, drivesOf, folderOn, hardDisksOf, snapshotsOf } from './devices.ts';
import { from, type ObjectLinks, type Properties } from './properties.ts';

const OF_HYPER_V = new Map([
  [
    'operating normally',
    "'Operating normally' is a Status of Hyper-V, and this virtual machine comes from VMM. Use Hyper-V\\Get-VM or -ComputerName.",
  ],
]);

export const VM_STATUS = enumType(
  'Microsoft.VirtualManager.Utils.VMComputerSystemState',
  {
    Running: 0,
    PowerOff: 1,
    PoweringOff: 2,
    Saved: 3,
    Saving: 4,
    Restoring: 5,
    Paused: 6,
    Starting: 11,
    UnderCreation: 100,
    Stored: 102,
    UnderMigration: 200,
    HostNotResponding: 221,
  },
  OF_HYPER_V,
);

/** Maps the console's statuses to those of VMM. Three have no VMM value of their own; StatusString still shows them. */
const STATUSES: Record<ShownVmStatus, Parameters<typeof VM_STATUS.of>[0]> = {
  Running: 'Running',
  Stopped: 'PowerOff',
  Stopping: 'PoweringOff',
  'Saved State': 'Saved',
  Saving: 'Saving',
  Restoring: 'Restoring',
  Paused: 'Paused',
  'Paused-Critical': 'Paused',
  Starting: 'Starting',
  'Under Creation': 'UnderCreation',
  'Under Migration': 'UnderMigration',
  Queued: 'UnderMigration',
  'Host Not Responding': 'HostNotResponding',
  Unmonitored: 'HostNotResponding',
};

export const machineRecordIn = (c: Connection, machine: VmRef): Promise<ApiRecord<'vms'>> =>
  c.record(machine);

export const hostNameOf = async ({ host }: VmReading, c: Connection): Promise<string> =>
  (await hostById(c, host)).name;

export const startActionOf = ({ startsWithHost, startsIfRunning }: ApiRecord<'vms'>): StartAction =>
  startsWithHost ? 'always' : startsIfRunning ? 'ifRunning' : 'never';

async function totalBytes(vm: ApiRecord<'vms'>, c: Connection): Promise<number> {
  const [luns, now] = await Promise.all([c.table('luns'), c.now()]);
  // The cast is safe because the sum reads only disks and checkpoints, which the API exposes in full.
  const sizes = vm.disks.map(({ lun }, i) => allFilesMB(vm as Vm, i, luns.get(lun), now));
  return Math.round(sizes.reduce((sum, size) => sum + size, 0) * BYTES_PER_MB);
}

const newestJobs = (c: Connection): Promise<Map<VmId | null, JobId>> =>
  c.keep('newest jobs', async () => new Map((await c.list('jobs')).map(({ vm, id }) => [vm, id])));

export const VMM_MACHINE_LIST = [
  'Name',
  'Status',
  'StatusString',
  'VMHost',
  'HostGroupPath',
  'OperatingSystem',
  'CPUCount',
  'Memory',
  'DynamicMemoryEnabled',
  'PerfCPUUtilization',
  'IsHighlyAvailable',
  'Location',
  'MostRecentTask',
  'ID',
];

export const vmmMachine = (links: ObjectLinks): Properties<VmRef> => ({
  ...from<VmRef, VmReading>(readingOf, {
    Name: ({ name }) => name,
    Status: ({ status }) => VM_STATUS.of(STATUSES[status]),
    StatusString: ({ status }) => status,
    VirtualMachineState: ({ status }) => VM_STATUS.of(STATUSES[status]),
    VMHost: ({ host }, c) => links.host(c, host),
    HostName: hostNameOf,
    HostGroupPath: async ({ host, name }, c) =>
      `${(await folderOf(c, (await hostById(c, host)).hostGroup)).path}\\${name}`,
    // In VMM this is the guest's name. A user who types plain Get-VM expects the host, as in Hyper-V.
    ComputerName: (reading, c, { isOfScCmdlet }) => (isOfScCmdlet ? reading.name : hostNameOf(reading, c)),
    CPUCount: ({ vcpus }) => vcpus,
    Memory: ({ ramMB }) => ramMB,
    MemoryAssignedMB: ({ assignedMB }) => assignedMB,
    DynamicMemoryDemandMB: ({ demandMB }) => demandMB,
    PerfCPUUtilization: ({ cpuPercent }) => cpuPercent,
    CPUUtilization: ({ cpuPercent }) => cpuPercent,
    IsHighlyAvailable: ({ highlyAvailable }) => highlyAvailable,
    MostRecentTask: async ({ id }, c) => links.job(c, (await newestJobs(c)).get(id) ?? null),
    ID: ({ id }) => guidOf(id),
  }),
  ...from(machineRecordIn, {
    OperatingSystem: ({ guest }) => GUESTS[guest].label,
    VirtualizationPlatform: ({ esx }) => (esx ? 'VMWareESX' : 'HyperV'),
    DynamicMemoryEnabled: ({ dynamicMemory }) => dynamicMemory !== null,
    DynamicMemoryMaximumMB: ({ dynamicMemory }) => dynamicMemory?.maximumMB ?? null,
    DynamicMemoryBufferPercentage: ({ dynamicMemory }) => dynamicMemory?.bufferPercent ?? null,
    MemoryWeight: ({ dynamicMemory }) => dynamicMemory?.weight ?? null,
    LimitCPUForMigration: ({ cpuCompatibility }) => cpuCompatibility,
    HasVMAdditions: ({ integrationServices }) => integrationServices,
    HeartbeatEnabled: ({ integration }) => integration.heartbeat,
    OperatingSystemShutdownEnabled: ({ integration }) => integration.shutdown,
    TimeSynchronizationEnabled: ({ integration }) => integration.timeSync,
    DataExchangeEnabled: ({ integration }) => integration.dataExchange,
    BackupEnabled: ({ integration }) => integration.backup,
    HasPassthroughDisk: ({ disks }) => disks.some(({ type }) => type === 'pass-through'),
    StartAction: (vm) => START_VALUES[startActionOf(vm)],
    DelayStart: ({ startDelayMs }) => startDelayMs / SECOND,
    StopAction: ({ offlineAction }) => STOP_VALUES[offlineAction],
    Location: (vm, c) => folderOn(c, vm),
    TotalSize: totalBytes,
    VirtualDiskDrives: (vm, _, machine) => drivesOf(vm, machine).map((one) => links.drive(one)),
    VirtualHardDisks: (vm, _, machine) => hardDisksOf(vm, machine).map((one) => links.drive(one)),
    VirtualNetworkAdapters: (vm, _, machine) => adaptersIn(vm, machine).map((one) => links.adapter(one)),
    VMCheckpoints: (vm, _, machine) => snapshotsOf(vm, machine).map((one) => links.snapshot(one)),
    LastRestoredVMCheckpoint: (vm, _, machine) => {
      const found = checkpointFrom(vm, vm.checkpoint);
      return found ? links.snapshot({ vm: machine, number: found.number, name: found.name }) : null;
    },
  }),
});
