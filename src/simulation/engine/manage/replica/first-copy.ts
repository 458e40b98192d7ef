/** The actions on a first copy: over the network or on external media, now or at a set time (R-1804). */
import { formatDuration } from '../../../../lib/format/format.ts';
import {
  runInstantJob,
  checkNothingBlocksSending,
  checkState,
  checkAtStage,
  checkReplicating,
  checkReplicaCommand,
} from './checks.ts';
import { replicaObstacleOf } from './ends.ts';
import { editReplica, emitReplicaEvent } from './record.ts';
import { startFirstCopy } from './stages.ts';
import type { CommandRule } from '../../checks/command-rule.ts';

export const startInitialReplication: CommandRule<'startInitialReplication'> = (
  ctx,
  { vm: id, delayMs = 0, onMedia = false },
) =>
  checkReplicaCommand(
    ctx.world,
    id,
    (vm) =>
      checkAtStage(vm, ['ready'], 'the state ReadyForInitialReplication') ??
      checkNothingBlocksSending(ctx.world, vm, replicaObstacleOf(ctx.world, vm), vm.replica),
  ) ??
  runInstantJob(ctx, 'startInitialReplication', id, (cause) => {
    if (delayMs === 0) return startFirstCopy(ctx, id, cause, onMedia);
    editReplica(ctx, id, { firstCopy: { step: 'scheduled', at: ctx.world.now + delayMs, onMedia } });
    const what = `was scheduled to start its first copy in ${formatDuration(delayMs)}`;
    return emitReplicaEvent(ctx, id, 'replicaChanged', { data: { what }, cause });
  });

export const importInitialReplica: CommandRule<'importInitialReplica'> = (ctx, { vm: id }) =>
  checkReplicaCommand(ctx.world, id, (vm) => {
    const { firstCopy, paused } = vm.replica;
    if (firstCopy?.step !== 'exported')
      return checkState(
        vm,
        'a first copy that waits on external media',
        firstCopy?.step === 'exporting' ? 'Wait until the export has ended.' : '',
      );
    return (
      checkNothingBlocksSending(ctx.world, vm, replicaObstacleOf(ctx.world, vm), vm.replica) ??
      (paused && checkReplicating(vm, 'a replication that is not paused'))
    );
  }) ??
  runInstantJob(ctx, 'importInitialReplica', id, (cause) => {
    editReplica(ctx, id).firstCopy!.step = 'importing';
    return emitReplicaEvent(ctx, id, 'replicaChanged', {
      data: { what: 'began to import its first copy from external media' },
      cause,
    });
  });
