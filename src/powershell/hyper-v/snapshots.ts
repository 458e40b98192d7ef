/** The checkpoints of virtual machines, which the Hyper-V module calls snapshots. */
import { ShellError } from '../language/errors.ts';
import { hasWildcard } from '../language/wildcard.ts';
import { each } from '../vmm/change.ts';
import { creating, newestCheckpointOf, onCheckpoint, type CheckpointAction } from '../vmm/checkpoints.ts';
import type { CmdletCall } from '../vmm/define.ts';
import { invalidVmmArgument, matchingNames } from '../vmm/inventory.ts';
import { snapshotsOf } from '../vmm/objects/devices.ts';
import { Task } from '../vmm/objects/job.ts';
import type { Snapshot } from '../vmm/objects/properties.ts';
import { HyperV } from '../vmm/objects/types.ts';
import {
  AS_JOB,
  BY_NAME,
  BY_VM_NAME,
  runActions,
  eachNamed,
  eachTarget,
  hyperVCmdlet,
  reachable,
  type ActionOptions,
} from './define.ts';
import { withRecord } from './devices.ts';
import { RecoveryPoint, recoveryPointsOf } from './objects/other-copy.ts';

const SNAPSHOTS = { ...BY_VM_NAME, Name: { type: 'string', position: 1 } } as const;

function withName<T extends { name: string }>(all: readonly T[], name: string | undefined): T[] {
  const found = matchingNames(all, name);
  if (found.length > 0 || name === undefined || hasWildcard(name)) return found;
  throw new ShellError(`Unable to find a snapshot with the name "${name}".`, {
    category: 'ObjectNotFound',
    id: 'ObjectNotFound',
    target: name,
  });
}

/**
 * Returns two definitions of the cmdlet: one takes checkpoint objects, the other a virtual machine and a checkpoint
 * name.
 */
function changing(verb: 'Restore' | 'Remove', action: CheckpointAction, summary: string) {
  const isRestore = verb === 'Restore';
  const common = {
    name: `${verb}-VMSnapshot`,
    aliases: [`${verb}-VMCheckpoint`],
    summary,
    changes: isRestore ? 'asks' : true,
    outputs: [HyperV.snapshot, Task],
  } as const;
  const apply = async (call: CmdletCall, args: ActionOptions, snapshot: Snapshot) =>
    runActions(call, args, [await onCheckpoint(call.context, action, snapshot)], () =>
      isRestore ? HyperV.snapshot.of(snapshot) : undefined,
    );
  return [
    hyperVCmdlet({
      ...common,
      example: `Get-VMSnapshot WEB01 Before | ${verb}-VMSnapshot -Confirm:$false`,
      parameters: {
        VMSnapshot: {
          type: 'object',
          accepts: ['checkpoints'],
          list: true,
          position: 0,
          mandatory: true,
          pipeline: 'value',
          aliases: ['VMCheckpoint'],
        },
        ...AS_JOB,
      },
      run: (args, call) =>
        each(call, args.VMSnapshot, async ({ data }) => {
          await reachable(call.context, (data as Snapshot).vm);
          return apply(call, args, data as Snapshot);
        }),
    }),
    hyperVCmdlet({
      ...common,
      example: `${verb}-VMSnapshot -VMName WEB01 -Name Before -Confirm:$false`,
      parameters: { ...SNAPSHOTS, ...AS_JOB },
      async run(args, call) {
        const found: Snapshot[] = [];
        await eachTarget(call, args, async (vm) => {
          const some = withName(snapshotsOf(...(await withRecord(call.context, vm))), args.Name);
          if (isRestore && (args.Name === undefined || some.length > 1))
            throw invalidVmmArgument(`Name one checkpoint of ${vm.name} with -Name.`);
          return void found.push(...some);
        });
        await each(call, found, (snapshot) => apply(call, args, snapshot));
      },
    }),
  ];
}

export const SNAPSHOT_CMDLETS = [
  hyperVCmdlet({
    name: 'Get-VMSnapshot',
    aliases: ['Get-VMCheckpoint'],
    summary: 'Lists the checkpoints of virtual machines, and the recovery points of replicas.',
    example: 'Get-VM | Get-VMSnapshot',
    parameters: {
      ...SNAPSHOTS,
      SnapshotType: { type: 'string', values: ['Standard', 'Recovery', 'Replica'] },
    },
    outputs: [HyperV.snapshot, RecoveryPoint],
    run: (args, call) =>
      eachTarget(
        call,
        args,
        async (vm) => {
          const [record, machine] = await withRecord(call.context, vm);
          const checkpoints = record.checkpoints.filter(({ isRecovery }) =>
            [undefined, isRecovery ? 'Recovery' : 'Standard'].includes(args.SnapshotType),
          );
          const all = snapshotsOf({ ...record, checkpoints }, machine);
          return withName(all, args.Name).map((one) => HyperV.snapshot.of(one));
        },
        async (vm) => {
          const all =
            (args.SnapshotType ?? 'Replica') === 'Replica' ? await recoveryPointsOf(call.context, vm) : [];
          return withName(all, args.Name).map((one) => RecoveryPoint.of(one));
        },
      ),
  }),
  hyperVCmdlet({
    name: 'Checkpoint-VM',
    summary: 'Takes a checkpoint of a virtual machine.',
    example: 'Checkpoint-VM WEB01 -SnapshotName Before',
    parameters: {
      ...BY_NAME,
      SnapshotName: { type: 'string', position: 1, aliases: ['CheckpointName'] },
      ...AS_JOB,
    },
    changes: true,
    outputs: [HyperV.snapshot, Task],
    run: (args, call) =>
      eachNamed(call, args, async (vm) =>
        runActions(call, args, [await creating(call.context, vm, args.SnapshotName)], async () =>
          HyperV.snapshot.of((await newestCheckpointOf(call.context, vm))!),
        ),
      ),
  }),
  ...changing(
    'Restore',
    'restoreCheckpoint',
    'Returns a virtual machine to a checkpoint. Asks first, unless -Confirm:$false is given.',
  ),
  ...changing('Remove', 'deleteCheckpoint', 'Removes checkpoints, and merges their files.'),
];
