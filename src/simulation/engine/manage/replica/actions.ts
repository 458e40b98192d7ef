/** The actions of Hyper-V Replica. */
import type { PlainAction } from '../../../domain/actions.ts';
import type { ReplicaJob } from '../../../domain/replica/action-rows.ts';
import type { CauseId, VmId } from '../../../domain/ids.ts';
import { vmStatus } from '../../../domain/machines/vm-status.ts';
import { failoverJob } from '../../../domain/replica/job-names.ts';
import { isRemovedAt, isUnawareOfFailover, defaultEnd } from '../../../domain/replica/replica.ts';
import { accept, refuse, type CheckResult, type CommandRule } from '../../checks/command-rule.ts';
import { checkAtRest } from '../../checks/vm-at-rest.ts';
import { checkCanShutDown, checkNoticed, checkVmCommand } from '../../checks/vm-checks.ts';
import { recordIn } from '../../hardware/esx-object.ts';
import { startShutdown } from '../../hyperv/power.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { stopAsRequested } from '../machines/stop.ts';
import { givenUpLoss } from '../copy-loss.ts';
import { startFormerPrimary, stopFormerPrimary } from './after-failover.ts';
import { checkReturn, revertFailover, returnToFormer } from './cancel.ts';
import {
  runInstantJob,
  checkNothingBlocksSending,
  checkEndAnswers,
  refusalDetailsOf,
  checkHasNoTest,
  checkState,
  checkAtStage,
  checkNotLastCopy,
  checkNotRemoved,
  checkReached,
  replicaNextStepOf,
  checkReplicating,
  checkReplicaCommand,
} from './checks.ts';
import { configureVmReplication, enableReplication, expandReplica } from './enable.ts';
import { replicaObstacleOf, type Replicated, mayReturn } from './ends.ts';
import { checkCanReverse, START_STEP, startOrEnd } from './failover-job.ts';
import {
  checkFailover,
  checkPoint,
  checkFailoverTarget,
  checkWayBack,
  failOverToReplica,
  reverseReplica,
} from './failover.ts';
import { resumeVmReplication, resyncVmReplication, suspendVmReplication, suspend } from './pause.ts';
import { editReplica, changeLog, replicatedIn, emitReplicaEvent } from './record.ts';
import { checkCanDeleteCopy, deleteCopy, checkFormerOff, removeVmReplication } from './remove.ts';
import { addReplicaBroker, configureReplicaServer } from './servers.ts';
import { startFirstCopy, startPreparation } from './stages.ts';
import { startTestFailover, stopTestFailover } from './test-failover.ts';
import { importInitialReplica, startInitialReplication } from './first-copy.ts';

type Checks = (world: ReadWorld, vm: Replicated) => CheckResult;

const plain =
  <N extends ReplicaJob & PlainAction<'vm'>>(
    name: N,
    checks: Checks,
    act: (ctx: Ctx, id: VmId, cause: CauseId) => CauseId | void,
  ) =>
  (ctx: Ctx, { vm: id }: { vm: VmId }) =>
    checkReplicaCommand(ctx.world, id, (vm) => checks(ctx.world, vm)) ??
    runInstantJob(ctx, name, id, (cause) => act(ctx, id, cause));

const checkCanSend: Checks = (world, vm) =>
  checkNothingBlocksSending(world, vm, replicaObstacleOf(world, vm), vm.replica);

const checkOrAdviseUnplanned = ({ replica }: Replicated, refusal: CheckResult): CheckResult =>
  refusal?.facts.nextStep && replica.obstacle?.why === 'primary' && replica.stage !== 'prepared'
    ? {
        ...refusal,
        facts: { ...refusal.facts, nextStep: `${refusal.facts.nextStep} Or start an unplanned failover.` },
      }
    : refusal;

/** Checks everything that a planned failover needs, except the state of the primary (R-1812). */
const checkCanPrepare: Checks = (world, vm) =>
  checkPoint(world, vm, 0) ??
  checkOrAdviseUnplanned(
    vm,
    (vm.replica.stage === 'replicating' && vm.replica.paused === null
      ? null
      : checkReplicating(vm, 'the state Replicating')) ??
      checkHasNoTest(world, vm) ??
      checkVmCommand(world, vm.id, () => checkAtRest(world, vm.id)) ??
      checkCanSend(world, vm),
  );

const checkOff: Checks = (world, { id, name: vm, phase }) =>
  phase.kind === 'off'
    ? checkNoticed(world, id)
    : refuse('primary-not-off', 'vm', { vm, state: vmStatus(phase) });

type Sequel = { shutsDown: boolean; failsOver: boolean; reverses: boolean; starts: boolean };

const prepare = (ctx: Ctx, kind: ReplicaJob, id: VmId, { shutsDown, ...sequel }: Sequel) => {
  const steps = [
    shutsDown && 'Shut down the guest',
    'Send the remaining writes to the replica',
    sequel.failsOver && 'Fail over to the replica',
    sequel.reverses && 'Reverse replication',
    sequel.starts && START_STEP,
  ].filter((step) => step !== false);
  const { cause, job } = accept(ctx, kind, { vm: id, steps });
  editReplica(ctx, id, {
    work: { job, step: shutsDown ? 'stopping' : 'sending', resumes: shutsDown, ...sequel },
    because: cause,
  });
  if (shutsDown) stopAsRequested(ctx, id, cause, startShutdown);
  else startPreparation(ctx, id, cause);
  return { ok: true as const, value: { job } };
};

const ONLY_PREPARES = { shutsDown: false, failsOver: false, reverses: false, starts: false };

const prepareFailover: CommandRule<'prepareFailover'> = (ctx, { vm: id }) =>
  checkReplicaCommand(ctx.world, id, (vm) => checkCanPrepare(ctx.world, vm) ?? checkOff(ctx.world, vm)) ??
  prepare(ctx, 'prepareFailover', id, ONLY_PREPARES);

const plannedFailover: CommandRule<'plannedFailover'> = (
  ctx,
  { vm: id, shutDown, reverse: reverses, start: starts },
) => {
  const { world } = ctx;
  const shutsDown = shutDown && world.vms[id]?.phase.kind === 'running';
  const refusal = checkReplicaCommand(
    world,
    id,
    (vm) =>
      checkCanPrepare(world, vm) ??
      (shutsDown ? checkCanShutDown(world, id) : checkOff(world, vm)) ??
      checkFailoverTarget(world, vm) ??
      (reverses ? checkCanReverse(world, vm) : null),
  );
  return refusal ?? prepare(ctx, 'plannedFailover', id, { shutsDown, failsOver: true, reverses, starts });
};

const failOverVm: CommandRule<'failOverVm'> = (ctx, { vm: id, point, start: starts = true }) => {
  const refusal = checkReplicaCommand(ctx.world, id, (vm) => checkFailover(ctx.world, vm, point));
  if (refusal) return refusal;
  const returns = ctx.world.vms[id].replica!.former !== null;
  const steps = [
    returns ? 'Return to the former primary' : 'Fail over to the replica',
    ...(starts ? [START_STEP] : []),
  ];
  const { cause, job } = accept(ctx, failoverJob(replicatedIn(ctx.world, id).replica), { vm: id, steps });
  const eventId = returns ? returnToFormer(ctx, id, cause) : failOverToReplica(ctx, id, point, cause);
  editReplica(ctx, id, {
    work: { job, step: 'sending', resumes: false, failsOver: true, reverses: false, starts },
  });
  startOrEnd(ctx, id, eventId);
  return { ok: true, value: { job } };
};

const checkCanCancel: Checks = (world, vm) => {
  const { stage, former } = vm.replica;
  if (stage === 'prepared') return checkEndAnswers(world, vm, 'primary');
  if (stage === 'failedOver') return checkEndAnswers(world, vm, 'replica') ?? checkReturn(world, vm);
  const next = former === null ? '' : `${replicaNextStepOf(vm)} After that, a planned failover leads back.`;
  return checkState(vm, 'a failover that is prepared, or not yet completed', next);
};

const cancel = (ctx: Ctx, id: VmId, cause: CauseId): CauseId => {
  if (replicatedIn(ctx.world, id).replica.stage === 'failedOver') return revertFailover(ctx, id, cause);
  editReplica(ctx, id, { stage: 'replicating' });
  return emitReplicaEvent(ctx, id, 'replicaFailoverChanged', { data: { what: 'canceled' }, cause });
};

const cancelFailover: CommandRule<'cancelFailover'> = (ctx, { vm: id, pause }) =>
  checkReplicaCommand(ctx.world, id, (vm) => checkCanCancel(ctx.world, vm)) ??
  runInstantJob(ctx, 'cancelFailover', id, (cause) => {
    const eventId = cancel(ctx, id, cause);
    const { replica } = replicatedIn(ctx.world, id);
    return pause && replica.stage === 'replicating'
      ? suspend(ctx, id, defaultEnd(replica), eventId)
      : eventId;
  });

const completeFailover = plain(
  'completeFailover',
  (world, vm) =>
    checkAtStage(vm, ['failedOver'], 'a failover that is not yet completed') ??
    checkEndAnswers(world, vm, 'replica'),
  (ctx, id, cause) => {
    editReplica(ctx, id, { stage: 'completed', pointsFrom: ctx.world.now + 1 });
    return emitReplicaEvent(ctx, id, 'replicaFailoverChanged', {
      data: { what: 'completed, and its recovery points were removed' },
      cause,
    });
  },
);

const startFormer = plain(
  'startReplica',
  (world, vm) =>
    isUnawareOfFailover(vm.replica)
      ? (checkFormerOff(world, vm) ?? checkReached(world, vm))
      : refuse('replica-cannot-start', 'vm', refusalDetailsOf(world, vm)),
  (ctx, id, cause) => {
    const { former, cluster } = editReplica(ctx, id);
    former!.restarts ||= cluster !== null;
    return startFormerPrimary(ctx, id, cause);
  },
);

/**
 * A copy whose replication was removed is an ordinary virtual machine. Starting it switches the record to that copy, as
 * a failover does.
 */
const startReplica: CommandRule<'startReplica'> = (ctx, { vm }) => {
  const replica = recordIn(ctx.world.vms, vm)?.replica;
  const takesOver = replica?.former
    ? isRemovedAt(replica, 'primary') && mayReturn(ctx.world, replicatedIn(ctx.world, vm))
    : replica && isRemovedAt(replica, 'replica');
  return takesOver ? failOverVm(ctx, { vm, point: 0 }) : startFormer(ctx, { vm });
};

const turnOffReplica = plain(
  'turnOffReplica',
  (_, vm) => (vm.replica.trouble === 'twoCopies' ? null : checkState(vm, 'a former primary that is running')),
  (ctx, id, cause) => {
    editReplica(ctx, id).former!.restarts = false;
    return stopFormerPrimary(ctx, id, cause);
  },
);

const markAsReplica = plain(
  'markAsReplica',
  (world, vm) =>
    isUnawareOfFailover(vm.replica)
      ? (checkFormerOff(world, vm) ??
        checkReached(world, vm) ??
        checkNotLastCopy(world, vm) ??
        checkNotRemoved(world, vm))
      : checkState(vm, 'an unplanned failover whose former primary is not yet marked'),
  (ctx, id, cause) => {
    const { workLostMs } = givenUpLoss(ctx.world, replicatedIn(ctx.world, id));
    editReplica(ctx, id, { stage: 'marked', pointsFrom: ctx.world.now + 1 }).former!.restarts = false;
    return emitReplicaEvent(ctx, id, 'replicaChanged', {
      data: { what: 'can be reversed: the former primary is now a replica', workLostMs },
      cause,
    });
  },
);

const reverseVmReplication: CommandRule<'reverseVmReplication'> = (ctx, { vm: id, start }) => {
  const { world } = ctx;
  const refusal = checkReplicaCommand(world, id, (vm) => {
    if (vm.replica.former === null) return checkState(vm, 'a failover');
    return isUnawareOfFailover(vm.replica)
      ? refuse('former-primary-not-marked', 'vm', refusalDetailsOf(world, vm))
      : (checkNotRemoved(world, vm) ?? checkWayBack(world, vm));
  });
  return (
    refusal ??
    runInstantJob(ctx, 'reverseVmReplication', id, (cause) => {
      const eventId = reverseReplica(ctx, id, cause);
      if (start && replicatedIn(world, id).replica.stage === 'ready') startFirstCopy(ctx, id, eventId);
      return eventId;
    })
  );
};

export const replicaActions = {
  addReplicaBroker,
  configureReplicaServer,
  enableReplication,
  startInitialReplication,
  importInitialReplica,
  configureVmReplication,
  suspendVmReplication,
  resumeVmReplication,
  resyncVmReplication,
  expandReplica,
  removeVmReplication,
  deleteOtherCopy: plain('deleteOtherCopy', checkCanDeleteCopy, deleteCopy),
  resetReplicaStatistics: plain(
    'resetReplicaStatistics',
    (world, vm) => checkEndAnswers(world, vm, 'replica') && checkEndAnswers(world, vm, 'primary'),
    (ctx, id, cause) => {
      changeLog(ctx, id, { missed: 0, countedFrom: ctx.world.now });
      return emitReplicaEvent(ctx, id, 'replicaChanged', {
        data: { what: 'had its statistics reset' },
        cause,
      });
    },
  ),
  startTestFailover,
  stopTestFailover,
  prepareFailover,
  plannedFailover,
  failOverVm,
  cancelFailover,
  completeFailover,
  startReplica,
  turnOffReplica,
  markAsReplica,
  reverseVmReplication,
};
