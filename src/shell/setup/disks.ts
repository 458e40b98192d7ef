/** The cmdlets that prepare the LUNs of a bare array. A disk has one partition of its whole size, and one state on all hosts. */
import { hasReached, lacks, type DiskStep } from '../../domain/hosts/bare.ts';
import { isApart } from '../../domain/sites/reach.ts';
import { LETTERS } from '../../domain/storage/drive-letters.ts';
import { pathsOf, sessionPorts } from '../../domain/storage/fabrics.ts';
import { named } from '../cluster/scope.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import type { Shown } from '../connection/records.ts';
import { megabytes } from '../hyper-v/settings.ts';
import { NotSimulated } from '../language/errors.ts';
import type { PsObject } from '../language/object-type.ts';
import type { ProgramCall } from '../programs/arguments.ts';
import { MODULE as module } from '../storage/objects.ts';
import { CimSession, failure, onHosts, type Host } from './hosts.ts';

const CIM = 'Microsoft.Management.Infrastructure.CimInstance#MSFT_';

/** `isDuplicate`: the same LUN once more, through a session that MPIO has not joined with the first. */
type Disk = { host: Host; lun: Shown<'luns'>; number: number; isDuplicate: boolean };

const disksOf = async (c: Connection, host: Host): Promise<Disk[]> => {
  const arrays = await c.table('arrays');
  if (![...arrays.values()].some(({ bare }) => bare))
    throw new NotSimulated(
      'Disks are simulated only in a datacenter that began with bare hosts. Here, presenting a LUN also formats it.',
    );
  const luns = (await c.list('luns')).filter(
    ({ diskNumber, cluster, reservedBy, lost, array, unreachableFrom }) => {
      const isPresented = diskNumber && !lost && (cluster !== null || (reservedBy ?? host.id) === host.id);
      const there = arrays.get(array)!;
      return (
        isPresented &&
        !there.down &&
        !isApart(host, there) &&
        !unreachableFrom.includes(host.id) &&
        pathsOf(host).up > 0
      );
    },
  );
  const highest = Math.max(...luns.map(({ diskNumber }) => diskNumber!));
  return Array.from({ length: lacks(host, 'claim') ? sessionPorts(host).length : 1 }, (_, session) =>
    luns.map((lun) => ({ host, lun, number: lun.diskNumber! + session * highest, isDuplicate: session > 0 })),
  ).flat();
};

const isOffline = ({ lun, isDuplicate }: Disk): boolean => isDuplicate || !hasReached(lun, 'online');
const Size = ({ lun }: Disk) => lun.sizeMB * 2 ** 20;
const letterOf = ({ lun }: Disk) => lun.letter;

const DISK = objectType<Disk>({
  name: `${CIM}Disk`,
  properties: {
    Number: ({ number }) => number,
    FriendlyName: ({ lun }) => lun.name,
    BusType: ({ host: { fabric } }) =>
      fabric.startsWith('iscsi') ? 'iSCSI' : fabric.startsWith('fc') ? 'Fibre Channel' : 'SAS',
    OperationalStatus: (disk) => (isOffline(disk) ? 'Offline' : 'Online'),
    IsOffline: isOffline,
    IsClustered: ({ lun }) => lun.cluster !== null,
    PartitionStyle: ({ lun }) => (hasReached(lun, 'initialized') ? 'GPT' : 'RAW'),
    Size,
  },
  table: ['Number', 'FriendlyName', 'OperationalStatus', 'Size', 'PartitionStyle'],
});

const PARTITION = objectType<Disk>({
  name: `${CIM}Partition`,
  properties: { DiskNumber: ({ number }) => number, DriveLetter: letterOf, Size },
  table: ['DiskNumber', 'DriveLetter', 'Size'],
});

const VOLUME = objectType<Disk>({
  name: `${CIM}Volume`,
  properties: {
    DriveLetter: letterOf,
    FileSystemLabel: ({ lun }) => lun.name,
    FileSystem: () => 'NTFS',
    Size,
  },
  table: ['DriveLetter', 'FileSystemLabel', 'FileSystem', 'Size'],
});

type Choice = { CimSession: readonly string[] | undefined; InputObject?: PsObject | undefined };

/** Works on the disks that are piped in or named by number or drive letter, as they are now. */
const onDisks = (
  call: ProgramCall,
  { CimSession: names, InputObject }: Choice,
  wanted: readonly (number | string)[] | 'all' | undefined,
  work: (disk: Disk) => Promise<void>,
) => {
  const piped = InputObject?.data as Disk | undefined;
  const keys = piped ? [piped.number] : wanted;
  if (keys === undefined) throw failure('Name the disk, or pipe it to the command.', '');
  return onHosts(call, piped?.host.name ?? names, async (host) => {
    const disks = await disksOf(call.context, host);
    for (const key of keys === 'all' ? disks.map(({ number }) => number) : keys) {
      const disk = disks.find(({ number, lun }) => key === number || key === lun.letter);
      if (!disk)
        throw failure(
          `${host.name} has no ${typeof key === 'number' ? 'disk' : 'drive'} ${key} on the array. Get-Disk lists the disks that it sees.`,
          `${key}`,
        );
      await work(disk);
    }
  });
};

/** Returns the disk after the step, or nothing if -WhatIf or -Confirm kept it from being taken. */
const prepare = async (
  call: ProgramCall,
  disk: Disk,
  stage: DiskStep,
  letter: string | null = null,
): Promise<Disk[]> => {
  const { lun, number } = disk;
  if (disk.isDuplicate)
    throw failure(
      `Disk ${number} is a redundant path to disk ${lun.diskNumber}. Join the paths with Enable-MSDSMAutomaticClaim.`,
      `${number}`,
    );
  if (!(await call.shouldProcess(`Disk ${number}`))) return [];
  await call.context.run('prepareDisk', { lun: lun.id, stage, letter });
  return [{ ...disk, lun: (await call.context.table('luns')).get(lun.id)! }];
};

const freeLetter = async (c: Connection): Promise<string | undefined> => {
  const taken = new Set((await c.list('luns')).map(({ letter }) => letter));
  return LETTERS.find((letter) => !taken.has(letter));
};

const NUMBERS = { type: 'integer', list: true, position: 0 } as const;
const PIPED = { InputObject: { type: 'object', accepts: [DISK], pipeline: 'value' }, CimSession } as const;
const BY_ID = ['UniqueId', 'Path', 'FriendlyName'];

export const DISK_SETUP_CMDLETS = [
  cmdlet({
    name: 'New-LabLun',
    module: 'FailoverLab',
    summary: 'Creates a LUN. It stands for the tools of the vendor of an array.',
    example: 'New-LabLun Witness 1GB',
    parameters: {
      Name: { type: 'string', position: 0, mandatory: true },
      Size: { type: 'integer', position: 1, mandatory: true },
      Array: { type: 'string', help: 'Without it, the array with the most free space.' },
    },
    changes: true,
    outputs: [],
    async run({ Name: name, Size: bytes, Array: wanted }, call) {
      const array = wanted === undefined ? null : named(await call.context.list('arrays'), wanted)?.id;
      if (array === undefined) throw failure(`There is no array named '${wanted}'.`, name);
      if (await call.shouldProcess(name))
        await call.context.run('createLun', { name, sizeMB: megabytes('Size', bytes), array });
    },
  }),
  cmdlet({
    name: 'Get-Disk',
    module,
    summary: 'Gets the LUNs of a bare array that a host sees. Disk 0, its own, is not simulated.',
    example: 'Get-Disk | Where-Object PartitionStyle -eq RAW',
    parameters: { Number: NUMBERS, CimSession },
    notSimulated: BY_ID,
    outputs: [DISK],
    run: (args, call) => onDisks(call, args, args.Number ?? 'all', (disk) => call.write(DISK.of(disk))),
  }),
  cmdlet({
    name: 'Update-HostStorageCache',
    module,
    summary: 'Does nothing, because a host sees a new LUN at once.',
    example: 'Update-HostStorageCache',
    parameters: { CimSession },
    outputs: [],
    run: () => undefined,
  }),
  cmdlet({
    name: 'Set-Disk',
    module,
    summary: 'Brings a blank disk online.',
    example: 'Set-Disk 1 -IsOffline $false',
    parameters: {
      Number: NUMBERS,
      IsOffline: { type: 'boolean' },
      IsReadOnly: { type: 'boolean' },
      ...PIPED,
    },
    notSimulated: [...BY_ID, 'PartitionStyle', 'Signature', 'Guid'],
    changes: 'labOnly',
    outputs: [],
    run: (args, call) =>
      onDisks(call, args, args.Number, async (disk) => {
        if (args.IsOffline || args.IsReadOnly)
          throw new NotSimulated(
            'Making a disk offline or read-only is not simulated. A cluster also takes a disk that is online.',
          );
        if (args.IsOffline === false && isOffline(disk)) await prepare(call, disk, 'online');
      }),
  }),
  cmdlet({
    name: 'Initialize-Disk',
    module,
    summary: 'Brings a blank disk online, and gives it a partition table.',
    example: 'Initialize-Disk 1 -PassThru | New-Partition -UseMaximumSize | Format-Volume',
    parameters: {
      Number: NUMBERS,
      PartitionStyle: { type: 'string', values: ['GPT', 'MBR'] },
      PassThru: { type: 'switch' },
      ...PIPED,
    },
    notSimulated: [...BY_ID, 'VirtualDisk'],
    changes: true,
    outputs: [DISK],
    run: (args, call) =>
      onDisks(call, args, args.Number, async (disk) => {
        if (args.PartitionStyle === 'MBR')
          await call.warning('Only GPT is simulated, so the disk gets that.');
        for (const done of await prepare(call, disk, 'initialized'))
          if (args.PassThru) await call.write(DISK.of(done));
      }),
  }),
  cmdlet({
    name: 'New-Partition',
    module,
    summary: 'Creates one partition on the whole of an initialized disk.',
    example: 'New-Partition -DiskNumber 1 -UseMaximumSize -AssignDriveLetter',
    parameters: {
      DiskNumber: NUMBERS,
      UseMaximumSize: { type: 'switch' },
      Size: { type: 'integer' },
      DriveLetter: { type: 'string', values: LETTERS },
      AssignDriveLetter: { type: 'switch' },
      ...PIPED,
    },
    exclusive: [
      ['UseMaximumSize', 'Size'],
      ['DriveLetter', 'AssignDriveLetter'],
    ],
    notSimulated: ['Offset', 'Alignment', 'GptType', 'MbrType', 'IsActive', 'IsHidden'],
    changes: 'labOnly',
    outputs: [PARTITION],
    run: (args, call) =>
      onDisks(call, args, args.DiskNumber, async (disk) => {
        const name = `Disk ${disk.number}`;
        if (!hasReached(disk.lun, 'initialized'))
          throw failure(`${name} is not initialized. Run Initialize-Disk first.`, name);
        if (!args.UseMaximumSize && (args.Size ?? Infinity) > Size(disk))
          throw failure('Specify -UseMaximumSize, or a -Size that fits the disk.', name);
        if (!args.UseMaximumSize)
          await call.warning('A partition takes the whole disk here, whatever its -Size.');
        const letter = args.AssignDriveLetter ? await freeLetter(call.context) : args.DriveLetter;
        for (const done of await prepare(call, disk, 'partitioned', letter))
          await call.write(PARTITION.of(done));
      }),
  }),
  cmdlet({
    name: 'Get-Partition',
    module,
    summary: 'Gets the partition of each disk that has one.',
    example: 'Get-Partition -DiskNumber 1',
    parameters: { DiskNumber: NUMBERS, ...PIPED },
    notSimulated: ['PartitionNumber', 'DriveLetter'],
    outputs: [PARTITION],
    run: (args, call) =>
      onDisks(call, args, args.DiskNumber ?? 'all', async (disk) => {
        if (hasReached(disk.lun, 'partitioned')) await call.write(PARTITION.of(disk));
      }),
  }),
  cmdlet({
    name: 'Format-Volume',
    module,
    summary: 'Formats a new partition with NTFS.',
    example: 'Format-Volume -DriveLetter E -FileSystem NTFS',
    parameters: {
      DriveLetter: { type: 'string', list: true, position: 0, values: LETTERS },
      InputObject: { ...PIPED.InputObject, accepts: [PARTITION], aliases: ['Partition'] },
      FileSystem: { type: 'string' },
      NewFileSystemLabel: { type: 'string', help: 'Has no effect: a volume has the name of its LUN.' },
      AllocationUnitSize: { type: 'integer', help: 'Has no effect.' },
      Force: { type: 'switch' },
      CimSession,
    },
    notSimulated: ['Full', 'Compress', 'UseLargeFRS', 'FileSystemLabel', 'Path'],
    changes: true,
    outputs: [VOLUME],
    run: ({ FileSystem = 'NTFS', ...args }, call) =>
      onDisks(call, args, args.DriveLetter, async (disk) => {
        if (FileSystem.toUpperCase() !== 'NTFS')
          throw new NotSimulated(`${FileSystem} is not simulated on a LUN. Use NTFS.`);
        for (const done of await prepare(call, disk, 'formatted')) await call.write(VOLUME.of(done));
      }),
  }),
];
