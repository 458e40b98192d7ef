/** The cmdlets that list and prepare the LUNs of a bare array. */
import { hasReached, type DiskStep } from '../../simulation/domain/hosts/bare.ts';
import { LETTERS } from '../../simulation/domain/storage/drive-letters.ts';
import { forEach } from '../cluster/acting.ts';
import { namedItems } from '../cluster/scope.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet } from '../connection/definitions.ts';
import { megabytes } from '../hyper-v/settings.ts';
import { NotSimulated } from '../language/errors.ts';
import type { PsObject } from '../language/object-type.ts';
import { ignored, refusedInWindows } from '../language/unlike-windows.ts';
import { wildcard } from '../language/wildcard.ts';
import type { ProgramCall } from '../programs/arguments.ts';
import { MODULE as module } from '../storage/objects.ts';
import { CimSession, failure, onHosts, type Host } from './hosts.ts';
import { SESSION } from './iscsi.ts';
import {
  beganBare,
  DISK,
  mountedVolumesOf,
  seenDisksOf,
  isDiskOffline,
  PARTITION,
  Size,
  VOLUME,
  type Disk,
  diskLabelOf,
  volumeLabels,
} from './seen-disks.ts';

type Choice = { CimSession: readonly string[] | undefined; InputObject?: PsObject | undefined };

/** Runs `work` on the current state of each disk that is piped in, or named by number or drive letter. */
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
    const disks = await seenDisksOf(call.context, host);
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

/** Runs a preparation step and returns the updated disk, or an empty list if -WhatIf or -Confirm prevented it. */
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
const BY_LETTER = { type: 'string', list: true, values: LETTERS } as const;
const WHOLE_DISK = 'A partition takes the whole disk.';
const NO_LAYOUT = 'The layout of a file system is not simulated.';
const NAMES = { type: 'string', list: true } as const;

const isNamed = ({ lun }: Disk, patterns: readonly string[] = ['*']): boolean =>
  patterns.some((it) => wildcard(it)(lun.name));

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
      const array = wanted === undefined ? null : namedItems(await call.context.list('arrays'), wanted)?.id;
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
    parameters: {
      Number: NUMBERS,
      FriendlyName: NAMES,
      Partition: { ...PIPED.InputObject, accepts: [PARTITION] },
      iSCSISession: { ...PIPED.InputObject, accepts: [SESSION] },
      CimSession,
    },
    outputs: [DISK],
    run(args, call) {
      const session = args.iSCSISession?.data as { host: Host } | undefined;
      const choice = {
        CimSession: session ? [session.host.name] : args.CimSession,
        InputObject: args.Partition,
      };
      return onDisks(call, choice, args.Number ?? 'all', async (disk) => {
        if (isNamed(disk, args.FriendlyName) && !(session && disk.isDuplicate))
          await call.write(DISK.of(disk));
      });
    },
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
      InputObject: { ...PIPED.InputObject, list: true },
      CimSession,
    },
    changes: 'labOnly',
    outputs: [],
    async run(args, call) {
      if (args.IsOffline !== undefined && args.IsReadOnly !== undefined)
        await call.warning(refusedInWindows('Set -IsOffline and -IsReadOnly in separate commands.'));
      if (args.Number && args.Number.length > 1)
        await call.warning(refusedInWindows('Give one -Number, or pipe the disks from Get-Disk.'));
      await forEach(call, args.InputObject ?? [undefined], (InputObject) =>
        onDisks(call, { ...args, InputObject }, args.Number, async (disk) => {
          if (args.IsOffline || args.IsReadOnly)
            throw new NotSimulated(
              'Making a disk offline or read-only is not simulated. A cluster also takes a disk that is online.',
            );
          if (args.IsOffline === false && isDiskOffline(disk)) await prepare(call, disk, 'online');
        }),
      );
    },
  }),
  cmdlet({
    name: 'Initialize-Disk',
    module,
    summary: 'Brings a blank disk online, and gives it a partition table.',
    example: 'Initialize-Disk 1 -PassThru | New-Partition -UseMaximumSize | Format-Volume',
    parameters: {
      Number: NUMBERS,
      PartitionStyle: { ...ignored('string', 'Every disk gets GPT.', 'GPT'), values: ['GPT', 'MBR'] },
      PassThru: { type: 'switch' },
      ...PIPED,
    },
    changes: true,
    outputs: [DISK],
    run: (args, call) =>
      onDisks(call, args, args.Number, async (disk) => {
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
      Size: ignored('integer', WHOLE_DISK),
      DriveLetter: { type: 'string', values: LETTERS },
      AssignDriveLetter: { type: 'switch' },
      Offset: ignored('integer', WHOLE_DISK),
      Alignment: ignored('integer', WHOLE_DISK),
      ...PIPED,
    },
    exclusive: [
      ['UseMaximumSize', 'Size'],
      ['DriveLetter', 'AssignDriveLetter'],
    ],
    changes: 'labOnly',
    outputs: [PARTITION],
    run: (args, call) =>
      onDisks(call, args, args.DiskNumber, async (disk) => {
        const name = `Disk ${disk.number}`;
        if (!hasReached(disk.lun, 'initialized'))
          throw failure(`${name} is not initialized. Run Initialize-Disk first.`, name);
        if (!args.UseMaximumSize && (args.Size ?? Infinity) > Size(disk))
          throw failure('Specify -UseMaximumSize, or a -Size that fits the disk.', name);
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
    parameters: {
      DiskNumber: NUMBERS,
      DriveLetter: BY_LETTER,
      InputObject: { ...PIPED.InputObject, accepts: [DISK, VOLUME], aliases: ['Disk', 'Volume'] },
      CimSession,
    },
    outputs: [PARTITION],
    async run(args, call) {
      if (args.DiskNumber && args.DriveLetter)
        await call.warning(refusedInWindows('Use only one of -DiskNumber and -DriveLetter.'));
      await onDisks(call, args, args.DiskNumber ?? args.DriveLetter ?? 'all', async (disk) => {
        if (hasReached(disk.lun, 'partitioned')) await call.write(PARTITION.of(disk));
      });
    },
  }),
  cmdlet({
    name: 'Get-Volume',
    module,
    summary: 'Gets the volumes of a host. C:, the system disk, is not simulated.',
    example: 'Get-Volume -DriveLetter E',
    parameters: {
      DriveLetter: { ...BY_LETTER, values: ['C', 'D', ...LETTERS], position: 0 },
      FileSystemLabel: NAMES,
      InputObject: { ...PIPED.InputObject, accepts: [PARTITION], aliases: ['Partition'] },
      CimSession,
    },
    outputs: [VOLUME],
    async run(args, call) {
      const c = call.context;
      const own = args.DriveLetter?.find((it) => !LETTERS.includes(it));
      if (own !== undefined) throw new NotSimulated(`The drive ${own}: of a host is not simulated.`);
      const show = async (disk: Disk) => {
        const isWanted =
          isNamed(disk, args.FileSystemLabel) ||
          args.FileSystemLabel!.some((it) => wildcard(it)(diskLabelOf(disk, c)));
        if (hasReached(disk.lun, 'partitioned') && !disk.isDuplicate && isWanted)
          await call.write(VOLUME.of(disk));
      };
      if (await beganBare(c)) return onDisks(call, args, args.DriveLetter ?? 'all', show);
      if (!args.DriveLetter && !args.FileSystemLabel)
        await call.warning('The system disk of a host is not simulated, so C: is not listed.');
      await onHosts(call, args.CimSession, async (host) => {
        const all = await mountedVolumesOf(c, host);
        for (const letter of args.DriveLetter ?? [null]) {
          const found = all.filter(({ lun }) => letter === null || lun.letter === letter);
          if (letter !== null && found.length === 0)
            throw failure(`${host.name} has no drive ${letter}.`, letter);
          for (const volume of found) await show(volume);
        }
      });
    },
  }),
  cmdlet({
    name: 'Format-Volume',
    module,
    summary: 'Formats a new partition with NTFS.',
    example: 'Format-Volume -DriveLetter E -FileSystem NTFS',
    parameters: {
      DriveLetter: { ...BY_LETTER, position: 0 },
      InputObject: { ...PIPED.InputObject, accepts: [PARTITION, VOLUME], aliases: ['Partition'] },
      FileSystem: { type: 'string' },
      NewFileSystemLabel: { type: 'string', help: 'Only this session keeps the label.' },
      AllocationUnitSize: ignored('integer', NO_LAYOUT),
      UseLargeFRS: ignored('switch', NO_LAYOUT, false),
      ShortFileNameSupport: ignored('boolean', NO_LAYOUT),
      Full: ignored('switch', 'Every format is a quick one.', false),
      Force: { type: 'switch' },
      CimSession,
    },
    changes: true,
    outputs: [VOLUME],
    run: ({ FileSystem = 'NTFS', ...args }, call) =>
      onDisks(call, args, args.DriveLetter, async (disk) => {
        if (FileSystem.toUpperCase() !== 'NTFS')
          throw new NotSimulated(`${FileSystem} is not simulated on a LUN. Use NTFS.`);
        for (const done of await prepare(call, disk, 'formatted')) {
          if (args.NewFileSystemLabel !== undefined) {
            volumeLabels(call.context).set(done.lun.id, args.NewFileSystemLabel);
            await call.warning(
              `Only this session keeps the label. Elsewhere, the volume is named ${done.lun.name}.`,
            );
          }
          await call.write(VOLUME.of(done));
        }
      }),
  }),
];
