/** The cmdlets that move virtual machines and their files. */
import { needs, needsAnywhere } from '../connection/versions.ts';
import { cmdletAction } from '../vmm/change.ts';
import { hostById, invalidVmmArgument, hostRefOf, vmRecord } from '../vmm/inventory.ts';
import { isWithinCluster, migrating } from '../vmm/moves.ts';
import { Task } from '../vmm/objects/job.ts';
import { HyperV } from '../vmm/objects/types.ts';
import { lunAt } from '../vmm/values.ts';
import { AS_JOB, BY_NAME, runActions, resolveComputer, eachNamed, hyperVCmdlet, vmObject } from './define.ts';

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
  changes: true,
  outputs: [HyperV.vm, Task],
  run: (args, call) =>
    eachNamed(call, args, async (reading) => {
      const c = call.context;
      const [vm, to, path] = [
        await vmRecord(c, reading),
        await resolveComputer(call, args.DestinationHost),
        args.DestinationStoragePath,
      ];
      const hasFiles = args.IncludeStorage || path !== undefined;
      if (!hasFiles && !isWithinCluster(vm, await hostById(c, reading.host), to))
        throw invalidVmmArgument(`${to.name} cannot reach the files of ${vm.name}. Add -IncludeStorage.`);
      const lun = path === undefined ? null : await lunAt(c, path, to.id);
      const moving = hasFiles
        ? cmdletAction(vm.name, 'moveVm', { vm: vm.id, to: to.id, transfer: 'network', lun })
        : migrating(vm, to, true);
      return runActions(call, args, [moving], () => vmObject(c, vm));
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
  changes: true,
  outputs: [Task],
  requires: (_, c) => needsAnywhere(c, 'Move-VMStorage', 'liveStorageMigration'),
  run: (args, call) =>
    eachNamed(call, args, async ({ id, name, host }) => {
      const c = call.context;
      needs('Move-VMStorage', 'liveStorageMigration', await hostRefOf(c, await hostById(c, host)));
      const lun = await lunAt(c, args.DestinationStoragePath, host);
      return runActions(call, args, [cmdletAction(name, 'moveVm', { vm: id, lun })]);
    }),
});

export const MOVE_CMDLETS = [move, moveStorage];
