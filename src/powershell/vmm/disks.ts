/** The disks of virtual machines, and the disks and volumes of hosts. */
import { diskSlotOf } from '../../simulation/domain/machines/disk-slots.ts';
import type { OwnDiskType } from '../../simulation/domain/machines/virtual-disks.ts';
import { folderOfVolume } from '../../simulation/domain/storage/volume-paths.ts';
import type { Connection } from '../connection/connection.ts';
import { objectType } from '../connection/definitions.ts';
import type { RecordRef } from '../connection/records.ts';
import type { Arguments } from '../language/cmdlet.ts';
import { NotSimulated } from '../language/errors.ts';
import type { PsObject } from '../language/object-type.ts';
import { runVmmActions, cmdletAction, type CmdletAction, type WaitOptions } from './change.ts';
import { A_HOST, A_VM, FIRST, JOB, JOB_GROUP, NAME, SERVER, vmmCmdlet, type CmdletCall } from './define.ts';
import {
  resolveHost,
  invalidVmmArgument,
  machineRefsOf,
  matchingNames,
  oneReading,
  resolveRecord,
  type ObjectOrName,
} from './inventory.ts';
import { addToJobGroup } from './job-groups.ts';
import { eachMachine, SOME_VMS } from './machines.ts';
import { virtualDiskOf, drivesOf } from './objects/devices.ts';
import { from, standsFor, type Drive } from './objects/properties.ts';
import { ofVmm, Vmm } from './objects/types.ts';
import { BYTES_PER_MB, lunAt, MB_PER_GB } from './values.ts';

const lunIn = (c: Connection, ref: RecordRef<'luns'>) => c.record(ref);

const HostDisk = objectType<RecordRef<'luns'>>({
  ...ofVmm('HostDisk'),
  ...standsFor('luns'),
  properties: from(lunIn, {
    Name: ({ name }) => name,
    Capacity: ({ sizeMB }) => sizeMB * BYTES_PER_MB,
    IsClustered: ({ cluster }) => cluster !== null,
    IsPassThrough: ({ passThrough }) => passThrough,
  }),
});

const HostVolume = objectType<RecordRef<'luns'> & { folder: string }>({
  ...ofVmm('HostVolume'),
  ...standsFor('luns'),
  text: ({ folder }) => folder,
  properties: {
    Name: ({ folder }) => folder,
    ...from(lunIn, {
      VolumeLabel: ({ name }) => name,
      Capacity: ({ sizeMB }) => sizeMB * BYTES_PER_MB,
      FreeSpace: ({ sizeMB, usedMB }) => Math.round((sizeMB - usedMB) * BYTES_PER_MB),
      IsClustered: ({ cluster }) => cluster !== null,
      IsClusterSharedVolume: ({ kind }) => kind === 'csv',
    }),
  },
});

/** Returns the LUNs of a host and its cluster, or all LUNs if no host is given. */
async function lunsOf(c: Connection, input: ObjectOrName | undefined) {
  const host = input === undefined ? null : await resolveHost(c, input);
  return (await c.list('luns')).filter(
    ({ id, cluster }) =>
      host === null || host.mounted.includes(id) || (cluster !== null && cluster === host.cluster),
  );
}

const ON_HOST = { Name: NAME, VMHost: { ...A_HOST, pipeline: 'value' }, ...SERVER } as const;
const A_DRIVE = { VirtualDiskDrive: { type: 'object', accepts: ['drives'], ...FIRST }, ...JOB } as const;
const TYPE = { Fixed: { type: 'switch' }, Dynamic: { type: 'switch' } } as const;

const typeOf = ({ Fixed, Dynamic }: Arguments<typeof TYPE>): OwnDiskType | undefined =>
  Fixed ? 'fixed' : Dynamic ? 'dynamic' : undefined;

const NEW = {
  VM: { ...A_VM, pipeline: 'value' },
  IDE: { type: 'switch' },
  SCSI: { type: 'switch' },
  Bus: { type: 'integer', mandatory: true },
  LUN: { type: 'integer', mandatory: true, help: 'The position on the controller.' },
  ...TYPE,
  Size: { type: 'integer', aliases: ['VirtualHardDiskSizeMB'], help: 'In megabytes.' },
  FileName: { type: 'string' },
  Path: { type: 'string', help: 'Without it, the file goes next to the system disk.' },
  HostDisk: {
    type: 'object',
    accepts: [HostDisk],
    aliases: ['StorageDisk'],
    help: 'A pass-through disk for New-VM.',
  },
  ...SERVER,
  ...JOB,
  ...JOB_GROUP,
} as const;

const slotIn = ({ IDE, Bus, LUN }: Arguments<typeof NEW>) => `${IDE ? 'IDE' : 'SCSI'} ${Bus}:${LUN}`;

async function queueSystemDisk(args: Arguments<typeof NEW>, group: string, call: CmdletCall): Promise<void> {
  if (args.VM !== undefined || args.Path !== undefined || slotIn(args) !== diskSlotOf({}))
    throw new NotSimulated(
      'With -JobGroup, New-VirtualDiskDrive creates only the system disk of New-VM: -IDE -Bus 0 -LUN 0, without -VM or -Path.',
    );
  const lun = args.HostDisk && (await resolveRecord(call.context, 'luns', 'disk', args.HostDisk));
  if (await call.shouldProcess(group, 'Add to job group'))
    addToJobGroup(call.context, group, {
      disk: { diskMB: args.Size, diskType: typeOf(args), passThrough: lun?.id },
    });
}

async function addDisk(args: Arguments<typeof NEW>, call: CmdletCall) {
  const [c, type, place] = [call.context, typeOf(args), slotIn(args)];
  if (args.HostDisk)
    throw new NotSimulated('-HostDisk is simulated only for the system disk of New-VM, with -JobGroup.');
  if (args.VM === undefined || !type || args.Size === undefined || !args.FileName)
    throw invalidVmmArgument('A new disk needs -VM, -Fixed or -Dynamic, -Size and -FileName.');
  const reading = await oneReading(c, args.VM);
  const lun = args.Path === undefined ? null : await lunAt(c, args.Path, reading.host);
  const fields = {
    vm: reading.id,
    disk: args.FileName.replace(/\.vhdx?$/i, ''),
    type,
    sizeMB: args.Size,
    place,
    lun,
  };
  const outcome = await runVmmActions(call, args, cmdletAction(reading.name, 'addDisk', fields));
  if (outcome === 'declined' || args.RunAsynchronously) return undefined;
  return Vmm.drive.of({ vm: (await machineRefsOf(c, [reading]))[0], place });
}

type OfDisk = { vm: RecordRef<'vms'>['id']; disk: string };

async function onDrive(
  call: CmdletCall,
  args: WaitOptions & { VirtualDiskDrive: PsObject },
  make: (name: string, disk: OfDisk) => CmdletAction,
) {
  const drive = args.VirtualDiskDrive.data as Drive;
  const { vm, name } = await virtualDiskOf(call.context, drive);
  const outcome = await runVmmActions(call, args, make(`${name} of ${vm.name}`, { vm: vm.id, disk: name }));
  return outcome === 'declined' ? undefined : Vmm.drive.of(drive);
}

export const DISK_CMDLETS = [
  vmmCmdlet({
    name: 'Get-VMHostDisk',
    summary: 'Lists the LUNs of a host and its cluster, or all LUNs.',
    example: 'Get-VMHostDisk -VMHost NODE1',
    parameters: ON_HOST,
    outputs: [HostDisk],
    run: async ({ Name, VMHost }, { context: c }) =>
      matchingNames(await lunsOf(c, VMHost), Name).map((lun) => HostDisk.of(c.ref('luns', lun))),
  }),
  vmmCmdlet({
    name: 'Get-VMHostVolume',
    summary: 'Lists the volumes of a host and its cluster, or all volumes, with the paths that -Path takes.',
    example: 'Get-VMHostVolume -VMHost NODE1 | Format-Table Name, VolumeLabel, FreeSpace',
    parameters: ON_HOST,
    outputs: [HostVolume],
    async run({ Name, VMHost }, { context: c }) {
      const luns = await c.table('luns');
      const volumes = (await lunsOf(c, VMHost)).flatMap((lun) =>
        lun.passThrough ? [] : { lun, name: folderOfVolume(lun, luns) },
      );
      return matchingNames(volumes, Name).map(({ lun, name }) =>
        HostVolume.of({ ...c.ref('luns', lun), folder: name }),
      );
    },
  }),
  vmmCmdlet({
    name: 'Get-VirtualDiskDrive',
    summary: 'Lists the disks of virtual machines, the system disk first.',
    example: 'Get-VM WEB01 | Get-VirtualDiskDrive',
    parameters: SOME_VMS,
    outputs: [Vmm.drive],
    run: ({ VM }, call) =>
      eachMachine(call, VM, (record, vm) => drivesOf(record, vm).map((one) => Vmm.drive.of(one))),
  }),
  vmmCmdlet({
    name: 'New-VirtualDiskDrive',
    summary: 'Creates a virtual hard disk, and attaches it to a virtual machine.',
    example: 'New-VirtualDiskDrive -VM WEB01 -SCSI -Bus 0 -LUN 0 -Dynamic -Size 1024 -FileName Data',
    parameters: NEW,
    exclusive: [
      ['IDE', 'SCSI'],
      ['Fixed', 'Dynamic'],
    ],
    changes: true,
    outputs: [Vmm.drive],
    async run(args, call) {
      if (!args.IDE && !args.SCSI) throw invalidVmmArgument('Choose the controller with -IDE or -SCSI.');
      if (args.JobGroup === undefined) return addDisk(args, call);
      await queueSystemDisk(args, args.JobGroup, call);
      return undefined;
    },
  }),
  vmmCmdlet({
    name: 'Remove-VirtualDiskDrive',
    summary: 'Detaches a disk, and deletes its file.',
    example: 'Get-VirtualDiskDrive -VM WEB01 | Where-Object Name -eq Data | Remove-VirtualDiskDrive',
    parameters: A_DRIVE,
    changes: true,
    outputs: [],
    run: async (args, call) => {
      await onDrive(call, args, (name, disk) => cmdletAction(name, 'removeDisk', disk));
    },
  }),
  vmmCmdlet({
    name: 'Convert-VirtualDiskDrive',
    summary: 'Converts a disk of a stopped virtual machine to fixed or dynamic.',
    example: 'Get-VirtualDiskDrive -VM WEB01 | Convert-VirtualDiskDrive -Dynamic',
    parameters: { ...A_DRIVE, ...TYPE },
    exclusive: [['Fixed', 'Dynamic']],
    changes: true,
    outputs: [Vmm.drive],
    run(args, call) {
      const type = typeOf(args);
      if (!type) throw invalidVmmArgument('Choose the new type with -Fixed or -Dynamic.');
      return onDrive(call, args, (name, disk) => cmdletAction(name, 'convertDisk', { ...disk, type }));
    },
  }),
  vmmCmdlet({
    name: 'Expand-VirtualDiskDrive',
    summary: 'Makes a disk of a stopped virtual machine larger.',
    example: 'Get-VirtualDiskDrive -VM WEB01 | Expand-VirtualDiskDrive -Size 60',
    parameters: {
      ...A_DRIVE,
      Size: { type: 'integer', aliases: ['VirtualHardDiskSizeGB'], help: 'The new size in gigabytes.' },
      LabSizeMB: { type: 'integer', help: 'The new size in megabytes.' },
    },
    exclusive: [['Size', 'LabSizeMB']],
    changes: true,
    outputs: [Vmm.drive],
    run(args, call) {
      const sizeMB = args.Size === undefined ? args.LabSizeMB : args.Size * MB_PER_GB;
      if (sizeMB === undefined) throw invalidVmmArgument('Enter the new size in gigabytes with -Size.');
      return onDrive(call, args, (name, disk) => cmdletAction(name, 'expandDisk', { ...disk, sizeMB }));
    },
  }),
];
