/** Move-VM of VMM, which covers every kind of migration and the deployment of a stored virtual machine. */
import type { VmReading } from '../../simulation/domain/terms/console-status.ts';
import { can } from '../../simulation/domain/versions/versions.ts';
import type { Connection } from '../connection/connection.ts';
import type { ApiRecord } from '../connection/records.ts';
import type { Arguments } from '../language/cmdlet.ts';
import { NotSimulated } from '../language/errors.ts';
import { runVmmActions, cmdletAction, type CmdletAction } from './change.ts';
import { A_HOST, JOB, JOB_GROUP, vmmCmdlet } from './define.ts';
import { DESTINATION, destinationOf, itemOf, madeVm } from './deployment.ts';
import { hostById, resolveHost, invalidVmmArgument, hostRefOf, vmRecord } from './inventory.ts';
import { cannotJoin, dequeue } from './job-groups.ts';
import { changedVm, eachVm, VMS } from './machines.ts';
import { Library } from './objects/library.ts';
import { Vmm } from './objects/types.ts';
import { lunAt } from './values.ts';

const MOVE = {
  VM: { ...VMS.VM, accepts: ['vms', Library.storedVm] },
  ...DESTINATION,
  VMHost: A_HOST,
  Path: {
    type: 'string',
    help: 'The destination of the files. If this is their current path, their LUNs are moved where possible.',
  },
  UseCluster: { type: 'switch', help: 'Quick migration, even if live migration is possible.' },
  UseLAN: { type: 'switch', help: 'Copies its files over the network.' },
  StartVMOnTarget: { type: 'switch' },
  LabNewLunMB: { type: 'integer', help: 'Creates a LUN of this size for its files.' },
  LabName: { type: 'string', help: 'The name that a stored virtual machine gets on its host.' },
  ...JOB,
  ...JOB_GROUP,
} as const;

type Move = Arguments<typeof MOVE>;

const FOR_STORED = ['LabName', 'LabNewLun', 'LabNewLunKind', 'LabDriveLetter', 'LabMountedUnder'] as const;

/** Whether both hosts can reach the files of a virtual machine. */
export const isWithinCluster = (
  vm: ApiRecord<'vms'>,
  from: ApiRecord<'hosts'>,
  to: ApiRecord<'hosts'>,
): boolean => vm.esx !== null || (vm.group !== null && from.cluster === to.cluster);

/**
 * Returns the action that migrates a virtual machine. One that is off or saved has no memory to move, so its group just
 * changes owner.
 */
export function migrating(vm: ApiRecord<'vms'>, to: ApiRecord<'hosts'>, isLive: boolean): CmdletAction {
  const isAtRest = vm.phase.kind === 'off' || vm.phase.kind === 'saved';
  if (vm.group && isAtRest) return cmdletAction(vm.name, 'moveGroup', { group: vm.group, to: to.id });
  return cmdletAction(vm.name, vm.esx ? 'vmotion' : isLive ? 'liveMigrate' : 'quickMigrate', {
    vm: vm.id,
    to: to.id,
  });
}

async function moving(c: Connection, args: Move, reading: VmReading): Promise<CmdletAction> {
  const vm = await vmRecord(c, reading);
  const from = await hostById(c, reading.host);
  const to = args.VMHost === undefined ? from : await resolveHost(c, args.VMHost);
  const requestedLun = args.Path === undefined ? null : await lunAt(c, args.Path, to.id);
  const lun = requestedLun !== null && vm.luns.includes(requestedLun) && !args.UseLAN ? null : requestedLun;
  const newLunMB = args.LabNewLunMB ?? null;
  if (!args.UseLAN && lun === null && newLunMB === null) {
    const hasLive = can((await hostRefOf(c, to)).os, 'liveMigration');
    if (isWithinCluster(vm, from, to))
      return migrating(
        vm,
        to,
        hasLive && vm.liveMigration !== false && !args.UseCluster && reading.phase !== 'paused',
      );
    // On ESX, no path would help, so the API is left to refuse with its own reason.
    if (requestedLun === null && to.esx === null)
      throw invalidVmmArgument(
        `${vm.name} is not a clustered virtual machine of the cluster of ${to.name}, so its files must move too. Add -Path or -UseLAN.`,
      );
  }
  return cmdletAction(vm.name, 'moveVm', {
    vm: vm.id,
    to: to.id,
    transfer: args.UseLAN ? 'network' : null,
    lun,
    newLunMB,
  });
}

function checkOnHost(args: Move): void {
  const extra =
    FOR_STORED.find((name) => args[name]) ??
    (args.HighlyAvailable === undefined ? undefined : 'HighlyAvailable');
  if (extra)
    throw new NotSimulated(
      `Move-VM takes -${extra} only for a virtual machine that is stored in the library.`,
    );
}

export const moveVm = vmmCmdlet({
  name: 'Move-VM',
  summary:
    'Migrates a virtual machine, live if its cluster can, or deploys one that is stored in the library.',
  example: 'Move-VM WEB01 -VMHost NODE2',
  parameters: MOVE,
  exclusive: [['UseCluster', 'UseLAN']],
  changes: true,
  outputs: [Vmm.vm],
  async run(args, call) {
    const c = call.context;
    if (dequeue(c, args.JobGroup).length > 0) throw cannotJoin('Move-VM', 'nothing else');
    for (const stored of args.VM.filter((one) => Library.storedVm.is(one))) {
      const { id, name } = await itemOf(c, 'storedVm', stored);
      const fields = {
        libraryItem: id,
        name: args.LabName,
        ...(await destinationOf(c, args)),
        start: args.StartVMOnTarget,
      };
      const made = await madeVm(c, await runVmmActions(call, args, cmdletAction(name, 'deployVm', fields)));
      if (made) await call.write(made);
    }
    await eachVm(
      call,
      args.VM.filter((one) => !Library.storedVm.is(one)),
      async (vm) => {
        checkOnHost(args);
        const isAtRest = vm.phase === 'off' || vm.phase === 'saved';
        const start =
          args.StartVMOnTarget && isAtRest ? [cmdletAction(vm.name, 'startVm', { vm: vm.id })] : [];
        return changedVm(c, await runVmmActions(call, args, await moving(c, args, vm), ...start), vm.id);
      },
    );
  },
});
