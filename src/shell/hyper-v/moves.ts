/** Creates and moves virtual machines. */
import { clusteredEarly } from '../connection/drafts.ts';
import { needs, needsAnywhere } from '../connection/versions.ts';
import { NotSimulated } from '../language/errors.ts';
import { change, order } from '../vmm/change.ts';
import { CREDENTIAL } from '../vmm/define.ts';
import { machineById, hostById, invalid, serverOf, vmRecord } from '../vmm/inventory.ts';
import { isWithinCluster, migrating } from '../vmm/moves.ts';
import { Task } from '../vmm/objects/job.ts';
import { HyperV } from '../vmm/objects/types.ts';
import { checkSwitch } from '../vmm/settings.ts';
import { lunAt } from '../vmm/values.ts';
import { AS_JOB, BY_NAME, carryOut, computerOf, eachNamed, hyperVCmdlet, vmObject } from './define.ts';
import { disconnectAdapters } from './devices.ts';
import { megabytes } from './settings.ts';
import { can } from '../../domain/versions.ts';
import { lacks } from '../../domain/hosts/bare.ts';
import { failure } from '../setup/hosts.ts';

const OTHER_FILES = [
  'VirtualMachinePath',
  'SnapshotFilePath',
  'SmartPagingFilePath',
  'Vhds',
  'RetainVhdCopiesOnSource',
];

const move = hyperVCmdlet({
  name: 'Move-VM',
  summary: 'Live migrates a virtual machine within its cluster, or moves it to another host with its files.',
  example: 'Move-VM WEB01 NODE2',
  parameters: {
    ...BY_NAME,
    DestinationHost: { type: 'string', position: 1, mandatory: true, completes: 'hosts' },
    IncludeStorage: { type: 'switch' },
    DestinationStoragePath: { type: 'string' },
    ...AS_JOB,
  },
  notSimulated: [...OTHER_FILES, 'DestinationCredential', 'CompatibilityReport'],
  changes: true,
  outputs: [HyperV.vm, Task],
  run: (args, call) =>
    eachNamed(call, args, async (reading) => {
      const c = call.context;
      const [vm, to, path] = [
        await vmRecord(c, reading),
        await computerOf(call, args.DestinationHost),
        args.DestinationStoragePath,
      ];
      const hasFiles = args.IncludeStorage || path !== undefined;
      if (!hasFiles && !isWithinCluster(vm, await hostById(c, reading.host), to))
        throw invalid(`${to.name} cannot reach the files of ${vm.name}. Add -IncludeStorage.`);
      const lun = path === undefined ? null : await lunAt(c, path, to.id);
      const moving = hasFiles
        ? order(vm.name, 'moveVm', { vm: vm.id, to: to.id, transfer: 'network', lun })
        : migrating(vm, to, true);
      return carryOut(call, args, [moving], () => vmObject(c, vm));
    }),
});

const moveStorage = hyperVCmdlet({
  name: 'Move-VMStorage',
  summary: 'Moves the files of a virtual machine to another volume while it runs.',
  example: 'Move-VMStorage WEB01 -DestinationStoragePath C:\\ClusterStorage\\CSV2',
  parameters: {
    ...BY_NAME,
    DestinationStoragePath: { type: 'string', position: 1, mandatory: true },
    AsJob: AS_JOB.AsJob,
  },
  notSimulated: OTHER_FILES,
  changes: true,
  outputs: [Task],
  requires: (_, c) => needsAnywhere(c, 'Move-VMStorage', 'liveStorageMigration'),
  run: (args, call) =>
    eachNamed(call, args, async ({ id, name, host }) => {
      const c = call.context;
      needs('Move-VMStorage', 'liveStorageMigration', await serverOf(c, await hostById(c, host)));
      const lun = await lunAt(c, args.DestinationStoragePath, host);
      return carryOut(call, args, [order(name, 'moveVm', { vm: id, lun })]);
    }),
});

/** Before running, a size that only running will tell is missing from `args`. */
function checkNew(args: { NewVHDSizeBytes?: number | undefined }): void {
  if ('NewVHDSizeBytes' in args && args.NewVHDSizeBytes === undefined)
    throw new NotSimulated(
      'A virtual machine without a disk is not simulated. Add -NewVHDPath and -NewVHDSizeBytes.',
    );
}

const create = hyperVCmdlet({
  name: 'New-VM',
  summary:
    'Creates a virtual machine, and installs a guest on its new dynamic disk. It is highly available only on a shared volume of 2008 R2.',
  example:
    'New-VM WEB02 -ComputerName NODE1 -MemoryStartupBytes 2GB -SwitchName External -NewVHDPath WEB02.vhdx -NewVHDSizeBytes 40GB',
  parameters: {
    Name: { type: 'string', position: 0, mandatory: true, aliases: ['VMName'] },
    MemoryStartupBytes: { type: 'integer', position: 1 },
    Generation: { type: 'integer', position: 2, range: [1, 2] },
    NewVHDPath: {
      type: 'string',
      help: 'Only the volume of this path is used: the disk is named after the virtual machine.',
    },
    NewVHDSizeBytes: { type: 'integer' },
    Path: { type: 'string' },
    SwitchName: { type: 'string', help: 'Without it, the network adapter is not connected.' },
    ComputerName: {
      type: 'string',
      aliases: ['CimSession'],
      completes: 'hosts',
      help: 'Without it, the host on which the command runs, or the one with the best rating.',
    },
    ...CREDENTIAL,
    Force: { type: 'switch', help: 'Always applies.' },
  },
  notSimulated: [
    'VHDPath',
    'NoVHD',
    'BootDevice',
    'Version',
    'AsJob',
    'SourceGuestStatePath',
    'Prerelease',
    'Experimental',
    'GuestStateIsolationType',
  ],
  changes: true,
  outputs: [HyperV.vm],
  check: checkNew,
  async run(args, call) {
    const c = call.context;
    checkNew(args);
    if (args.SwitchName !== undefined) await checkSwitch(c, args.SwitchName);
    const computer = args.ComputerName ?? call.computer;
    const host = computer === null ? null : (await computerOf(call, computer)).id;
    const on = host && (await c.table('hosts')).get(host)!;
    if (args.SwitchName !== undefined && on && lacks(on, 'switch'))
      throw failure(`${on.name} has no virtual switch. Create one with New-VMSwitch.`, on.name);
    const path = args.NewVHDPath?.includes('\\') ? args.NewVHDPath : args.Path;
    const lun = path === undefined ? null : await lunAt(c, path, host);
    const volume = lun && (await c.table('luns')).get(lun)!;
    const os = volume?.cluster && (await c.table('clusters')).get(volume.cluster)!.os;
    const isShared = volume !== null && volume.kind !== 'plain' && !can(os, 'volumesWithoutRole');
    const outcome = await change(
      call,
      {},
      order(args.Name, 'createVm', {
        name: args.Name,
        host,
        lun,
        ramMB: megabytes('MemoryStartupBytes', args.MemoryStartupBytes),
        diskMB: megabytes('NewVHDSizeBytes', args.NewVHDSizeBytes),
        diskType: 'dynamic',
        ...(args.Generation === 2 && { generation: 2 }),
        highlyAvailable: isShared,
        start: false,
      }),
    );
    const id = outcome !== 'declined' && outcome.job && (await c.table('jobs')).get(outcome.job)?.vm;
    if (!id) return undefined;
    if (isShared) {
      clusteredEarly(c).set(id, true);
      await call.warning(
        `${args.Name} was made highly available, because only clustered virtual machines are simulated on ${volume.name}.`,
      );
    }
    const machine = args.SwitchName === undefined && (await machineById(c, id));
    if (machine) await disconnectAdapters(call, machine);
    return vmObject(c, { id });
  },
});

export const MOVE_CMDLETS = [move, moveStorage, create];
