/** The checkpoints of virtual machines. */
import type { VmReading } from '../../simulation/domain/terms/console-status.ts';
import type { Connection } from '../connection/connection.ts';
import { dotNetDateText } from '../language/values/time-text.ts';
import { runVmmActions, cmdletAction, type CmdletAction } from './change.ts';
import { FIRST, JOB, vmmCmdlet } from './define.ts';
import { machineRefsOf, matchingNames } from './inventory.ts';
import { eachMachine, eachVm, SOME_VMS, VMS } from './machines.ts';
import { checkpointObjectOf, snapshotsOf } from './objects/devices.ts';
import type { Snapshot } from './objects/properties.ts';
import { Vmm } from './objects/types.ts';

/**
 * Returns the action that creates a checkpoint. As in Hyper-V, the default name is the virtual machine's name and the
 * time.
 */
export async function creating(
  c: Connection,
  vm: VmReading,
  name: string | undefined,
  description = '',
): Promise<CmdletAction> {
  const checkpoint = name ?? `${vm.name} - (${dotNetDateText(await c.date(), 'M/d/yyyy - h:mm:ss tt')})`;
  return cmdletAction(vm.name, 'createCheckpoint', { vm: vm.id, checkpoint, description });
}

export async function newestCheckpointOf(c: Connection, reading: VmReading): Promise<Snapshot | undefined> {
  const [vm] = await machineRefsOf(c, [reading]);
  return snapshotsOf(await c.record(vm), vm).at(-1);
}

export type CheckpointAction = 'restoreCheckpoint' | 'deleteCheckpoint';

export async function onCheckpoint(
  c: Connection,
  action: CheckpointAction,
  snapshot: Snapshot,
): Promise<CmdletAction> {
  const { vm, checkpoint } = await checkpointObjectOf(c, snapshot);
  return cmdletAction(`${checkpoint.name} of ${vm.name}`, action, { vm: vm.id, checkpoint: checkpoint.name });
}

const changing = (verb: string, action: CheckpointAction, summary: string) =>
  vmmCmdlet({
    name: `${verb}-VMCheckpoint`,
    summary,
    example: `Get-VMCheckpoint -VM WEB01 -MostRecent | ${verb}-VMCheckpoint`,
    parameters: { VMCheckpoint: { type: 'object', accepts: ['checkpoints'], ...FIRST }, ...JOB },
    changes: true,
    outputs: action === 'restoreCheckpoint' ? [Vmm.snapshot] : [],
    async run(args, call) {
      const snapshot = args.VMCheckpoint.data as Snapshot;
      const outcome = await runVmmActions(call, args, await onCheckpoint(call.context, action, snapshot));
      return outcome === 'declined' || action === 'deleteCheckpoint' ? undefined : Vmm.snapshot.of(snapshot);
    },
  });

export const CHECKPOINT_CMDLETS = [
  vmmCmdlet({
    name: 'Get-VMCheckpoint',
    summary: 'Lists the checkpoints of virtual machines, oldest first.',
    example: 'Get-VM WEB01 | Get-VMCheckpoint',
    parameters: {
      ...SOME_VMS,
      VM: { ...SOME_VMS.VM, position: 0 },
      Name: { type: 'string' },
      MostRecent: { type: 'switch' },
    },
    outputs: [Vmm.snapshot],
    run: ({ VM, Name, MostRecent }, call) =>
      eachMachine(call, VM, (record, vm) =>
        matchingNames(snapshotsOf(record, vm), Name)
          .slice(MostRecent ? -1 : 0)
          .map((one) => Vmm.snapshot.of(one)),
      ),
  }),
  vmmCmdlet({
    name: 'New-VMCheckpoint',
    summary: 'Takes a checkpoint of a virtual machine.',
    example: "New-VMCheckpoint -VM WEB01 -Name 'Before the update'",
    parameters: { ...VMS, Name: { type: 'string' }, Description: { type: 'string' }, ...JOB },
    changes: true,
    outputs: [Vmm.snapshot],
    run: (args, call) =>
      eachVm(call, args.VM, async (vm) => {
        const outcome = await runVmmActions(
          call,
          args,
          await creating(call.context, vm, args.Name, args.Description),
        );
        const made =
          outcome === 'declined' || args.RunAsynchronously
            ? undefined
            : await newestCheckpointOf(call.context, vm);
        return made && Vmm.snapshot.of(made);
      }),
  }),
  changing(
    'Restore',
    'restoreCheckpoint',
    'Returns a virtual machine to a checkpoint. Later changes are lost.',
  ),
  changing('Remove', 'deleteCheckpoint', 'Removes a checkpoint, and merges its files.'),
];
