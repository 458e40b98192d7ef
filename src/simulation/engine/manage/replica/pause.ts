/** Pausing a replication at either end, resuming it, and a resynchronization on request (R-1806, R-1809). */
import { outgrownDisks } from '../../../domain/replica/disks.ts';
import { type ReplicaEnd, defaultEnd } from '../../../domain/replica/replica.ts';
import type { CheckResult, CommandRule } from '../../checks/command-rule.ts';
import type { ReadWorld, Ctx } from '../../kernel/context.ts';
import {
  runInstantJob,
  checkNothingBlocksSending,
  checkEndAnswers,
  checkState,
  checkAtStage,
  checkNotRemoved,
  replicaNextStepOf,
  checkReplicating,
  checkReplicaCommand,
} from './checks.ts';
import { replicaObstacleOf, type Replicated } from './ends.ts';
import { editReplica, emitReplicaEvent } from './record.ts';
import { startComparison } from './stages.ts';
import type { CauseId, VmId } from '../../../domain/ids.ts';

export const suspend = (ctx: Ctx, id: VmId, end: ReplicaEnd, cause: CauseId): CauseId => {
  editReplica(ctx, id, { paused: end === 'primary' ? 'suspended' : 'suspendedAtReplica' });
  return emitReplicaEvent(ctx, id, 'replicaSuspended', { cause });
};

export const suspendVmReplication: CommandRule<'suspendVmReplication'> = (ctx, { vm: id, end }) =>
  checkReplicaCommand(
    ctx.world,
    id,
    (vm) =>
      checkNotRemoved(ctx.world, vm) ??
      (vm.replica.paused && checkState(vm, 'a replication that is not paused')) ??
      checkAtStage(vm, ['comparing', 'copying', 'replicating'], 'a replication that is running') ??
      checkEndAnswers(ctx.world, vm, end ?? defaultEnd(vm.replica)),
  ) ??
  runInstantJob(ctx, 'suspendVmReplication', id, (cause) =>
    suspend(ctx, id, end ?? defaultEnd(ctx.world.vms[id].replica!), cause),
  );

const checkPausedAt = (vm: Replicated, end: ReplicaEnd): CheckResult => {
  const own = pausedEnd(vm);
  return own === end
    ? null
    : checkState(vm, `a replication that was stopped at the ${end}`, `Resume it at the ${own}.`);
};

const pausedEnd = ({ replica }: Replicated): ReplicaEnd =>
  replica.paused === 'suspendedAtReplica' ? 'replica' : 'primary';

const checkCanResume = (world: ReadWorld, vm: Replicated, end = pausedEnd(vm)): CheckResult => {
  const { paused, trouble, machine } = vm.replica;
  if (paused === null && trouble !== 'interrupted')
    return checkReplicating(vm, 'a replication that is paused or has failed');
  return (
    checkPausedAt(vm, end) ??
    checkEndAnswers(world, vm, end) ??
    checkNothingBlocksSending(world, vm, outgrownDisks(vm, machine).length > 0 ? 'disk' : null, vm.replica)
  );
};

export const resumeVmReplication: CommandRule<'resumeVmReplication'> = (ctx, { vm: id, end }) =>
  checkReplicaCommand(ctx.world, id, (vm) => checkCanResume(ctx.world, vm, end)) ??
  runInstantJob(ctx, 'resumeVmReplication', id, (cause) => {
    const replica = editReplica(ctx, id, { paused: null });
    // An obstacle that arose during the pause is noticed with the next log.
    replica.obstacle &&= { ...replica.obstacle, since: ctx.world.now };
    const what = replica.obstacle?.isNoticed ? 'was resumed, but still cannot send' : 'was resumed';
    return emitReplicaEvent(ctx, id, 'replicaChanged', { data: { what }, cause });
  });

const checkCanResync = (world: ReadWorld, vm: Replicated): CheckResult => {
  const { stage, paused, log } = vm.replica;
  if (stage === 'waiting' || (paused !== null && log.lastCopyAt !== null))
    return (
      checkPausedAt(vm, 'primary') ??
      checkNothingBlocksSending(world, vm, replicaObstacleOf(world, vm), vm.replica)
    );
  return checkState(
    vm,
    'a replica that must be resynchronized, or a paused replication',
    replicaNextStepOf(vm) || 'Pause replication first.',
  );
};

export const resyncVmReplication: CommandRule<'resyncVmReplication'> = (ctx, { vm: id }) =>
  checkReplicaCommand(ctx.world, id, (vm) => checkCanResync(ctx.world, vm)) ??
  runInstantJob(ctx, 'resyncVmReplication', id, (cause) => {
    editReplica(ctx, id, { paused: null });
    startComparison(ctx, id, cause);
  });
