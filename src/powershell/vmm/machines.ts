/** The cmdlets that find, start, stop and remove virtual machines. */
import type { PlainAction } from '../../simulation/domain/actions.ts';
import type { JobKind } from '../../simulation/domain/actions/job-labels.ts';
import type { VmReading } from '../../simulation/domain/terms/console-status.ts';
import { guidOf } from '../../simulation/domain/text/guid.ts';
import type { VmId } from '../../simulation/domain/ids.ts';
import type { Connection } from '../connection/connection.ts';
import type { ApiRecord } from '../connection/records.ts';
import type { Arguments } from '../language/cmdlet.ts';
import { ShellError } from '../language/errors.ts';
import type { Value } from '../language/values.ts';
import { runVmmActions, eachOf, cmdletAction, type ChangeOutcome, type WaitOptions } from './change.ts';
import { A_HOST, A_VM, FIRST, JOB, NAME, SERVER, vmmCmdlet, VmmServer, type CmdletCall } from './define.ts';
import {
  resolveHost,
  isSameName,
  machineById,
  machineRefsOf,
  matchingNames,
  readings,
  readingsFor,
  resolveRecord,
  type ObjectOrName,
  type VmRef,
} from './inventory.ts';
import { itemObject, Library } from './objects/library.ts';
import { Vmm } from './objects/types.ts';

export type PowerAction = PlainAction<'vm'> & JobKind;

export const VMS = { VM: { ...A_VM, ...FIRST, list: true } } as const;

/** Returns the output of a cmdlet that changed a virtual machine. */
export async function changedVm(c: Connection, outcome: ChangeOutcome, id: VmId): Promise<Value> {
  const machine = outcome === 'declined' ? null : await machineById(c, id);
  return machine ? Vmm.vm.of(machine) : undefined;
}

export const eachVm = (
  call: CmdletCall,
  all: readonly ObjectOrName[],
  work: (vm: VmReading) => Promise<Value>,
): Promise<void> => eachOf(call, all, (one) => readingsFor(call.context, one), work);

/** The parameters of cmdlets that list the devices of some or all virtual machines. */
export const SOME_VMS = {
  VM: { ...A_VM, list: true, pipeline: 'value' },
  All: { type: 'switch' },
  ...SERVER,
} as const;

export const eachMachine = (
  call: CmdletCall,
  some: readonly ObjectOrName[] | undefined,
  describe: (record: ApiRecord<'vms'>, machine: VmRef) => Value,
): Promise<void> =>
  eachOf<ObjectOrName | null, VmRef>(
    call,
    some ?? [null],
    async (one) =>
      machineRefsOf(
        call.context,
        await (one === null ? readings(call.context) : readingsFor(call.context, one)),
      ),
    async (machine) => describe(await call.context.record(machine), machine),
  );

const GET = {
  Name: { ...NAME, completes: 'vms', pipeline: 'string' },
  VMHost: A_HOST,
  ID: { type: 'string' },
  All: { type: 'switch' },
  ...SERVER,
  InputObject: {
    type: 'object',
    accepts: ['hosts', VmmServer],
    pipeline: 'value',
    help: 'A piped host or server.',
  },
} as const;

async function find({ Name, VMHost, ID, InputObject }: Arguments<typeof GET>, c: Connection) {
  const where = VMHost ?? (InputObject?.reference ? InputObject : undefined);
  const host = where === undefined ? null : await resolveHost(c, where);
  const hasId = ({ id }: { id: string }) => ID === undefined || isSameName(guidOf(id), ID);
  const onHosts = matchingNames(await readings(c), Name).filter(
    (vm) => hasId(vm) && (!host || vm.host === host.id),
  );
  const stored = host
    ? []
    : matchingNames(await c.list('library'), Name).filter((item) => item.kind === 'storedVm' && hasId(item));
  return { machines: await machineRefsOf(c, onHosts), stored: stored.map((item) => itemObject(c, item)) };
}

const getter = (name: string, isOfScCmdlet?: true) =>
  vmmCmdlet({
    name,
    aliases: [],
    summary: 'Lists the virtual machines of all hosts and of the library.',
    example: `${name} | Where-Object Status -ne Running | Format-Table Name, Status, VMHost`,
    parameters: GET,
    outputs: [Vmm.vm, Library.storedVm],
    async run(args, { context: c }) {
      const { machines, stored } = await find(args, c);
      return [...machines.map((one) => Vmm.vm.of(isOfScCmdlet ? { ...one, isOfScCmdlet } : one)), ...stored];
    },
  });

const power = (call: CmdletCall, args: WaitOptions & { VM: readonly ObjectOrName[] }, action: PowerAction) =>
  eachVm(call, args.VM, async ({ id, name, phase }) => {
    // The documentation of Start-VM says that it returns a running virtual machine unchanged.
    const actions =
      action === 'startVm' && phase === 'running' ? [] : [cmdletAction(name, action, { vm: id })];
    return changedVm(call.context, await runVmmActions(call, args, ...actions), id);
  });

const powerCmdlet = (name: string, action: PowerAction, summary: string) =>
  vmmCmdlet({
    name,
    summary,
    example: `Get-VM WEB01 | ${name}`,
    parameters: { ...VMS, ...JOB },
    changes: true,
    outputs: [Vmm.vm],
    run: (args, call) => power(call, args, action),
  });

const stop = vmmCmdlet({
  name: 'Stop-SCVirtualMachine',
  summary:
    'Shuts a virtual machine down. Its switches turn it off, save it or discard its saved state instead.',
  example: 'Stop-SCVirtualMachine WEB01 -SaveState',
  parameters: {
    ...VMS,
    Shutdown: { type: 'switch' },
    Force: { type: 'switch', help: 'Turns the virtual machine off.' },
    SaveState: { type: 'switch' },
    DiscardSavedState: { type: 'switch' },
    ...JOB,
  },
  exclusive: [['Shutdown', 'Force', 'SaveState', 'DiscardSavedState']],
  changes: true,
  outputs: [Vmm.vm],
  run: (args, call) =>
    power(
      call,
      args,
      args.Force
        ? 'turnOffVm'
        : args.SaveState
          ? 'saveVm'
          : args.DiscardSavedState
            ? 'discardSavedState'
            : 'shutDownVm',
    ),
});

const refresh = vmmCmdlet({
  name: 'Refresh-VM',
  summary: 'Refreshes the properties of a virtual machine.',
  example: 'Get-VM WEB01 | Refresh-VM',
  parameters: { ...VMS, Force: { type: 'switch' }, RunAsynchronously: JOB.RunAsynchronously },
  outputs: [Vmm.vm],
  run: ({ VM }, call) => eachVm(call, VM, ({ id }) => changedVm(call.context, { job: null }, id)),
});

const repair = vmmCmdlet({
  name: 'Repair-VM',
  summary: 'In VMM, clears a status such as Migration Failed. Here, a failed job never leaves such a status.',
  example: 'Repair-VM WEB01 -Dismiss',
  parameters: {
    ...VMS,
    Retry: { type: 'switch' },
    Undo: { type: 'switch' },
    Dismiss: { type: 'switch' },
    ...JOB,
  },
  exclusive: [['Retry', 'Undo', 'Dismiss']],
  outputs: [],
  run: ({ VM }, call) =>
    eachVm(call, VM, ({ name, status }) => {
      const message = `${name} is ${status}, which is not a failed status. To try a failed job again, use Restart-Job.`;
      throw new ShellError(message, { category: 'InvalidOperation', id: 'not-failed', target: name });
    }),
});

const remove = vmmCmdlet({
  name: 'Remove-VM',
  summary: 'Deletes a stopped virtual machine and its files.',
  example: 'Remove-VM WEB01',
  parameters: {
    VM: { ...VMS.VM, accepts: ['vms', Library.storedVm] },
    LabDeleteLuns: { type: 'switch', help: 'Also deletes each LUN that nothing else uses.' },
    ...JOB,
  },
  changes: true,
  outputs: [],
  run: (args, call) =>
    eachOf(
      call,
      args.VM,
      async (input) => {
        if (!Library.storedVm.is(input))
          return (await readingsFor(call.context, input)).map(({ id, name }) =>
            cmdletAction(name, 'deleteVm', { vm: id, keepLuns: !args.LabDeleteLuns }),
          );
        const { id, name } = await resolveRecord(call.context, 'library', 'library item', input);
        return [cmdletAction(name, 'removeLibraryItem', { libraryItem: id })];
      },
      async (one) => {
        await runVmmActions(call, args, one);
      },
    ),
});

export const MACHINE_CMDLETS = [
  getter('Get-VM'),
  getter('Get-SCVirtualMachine', true),
  powerCmdlet('Start-VM', 'startVm', 'Starts a virtual machine that is stopped or saved.'),
  powerCmdlet('Stop-VM', 'turnOffVm', 'Turns a virtual machine off, without shutting its guest down.'),
  powerCmdlet('Shutdown-VM', 'shutDownVm', 'Shuts the guest of a virtual machine down.'),
  powerCmdlet('SaveState-VM', 'saveVm', 'Writes the memory of a virtual machine to disk, and stops it.'),
  powerCmdlet('DiscardSavedState-VM', 'discardSavedState', 'Deletes the saved memory of a virtual machine.'),
  powerCmdlet('Suspend-VM', 'pauseVm', 'Pauses a virtual machine.'),
  powerCmdlet('Resume-VM', 'resumeVm', 'Resumes a paused virtual machine.'),
  powerCmdlet('Reset-VM', 'resetVm', 'Restarts a virtual machine without shutting its guest down.'),
  stop,
  refresh,
  repair,
  remove,
];
