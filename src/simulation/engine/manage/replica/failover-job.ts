/** The jobs of failovers that take time: the preparation, the planned failover, and the start that follows one (R-1812). */
import type { CauseId, VmId } from '../../../domain/ids.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { isLocked, type ReplicaWork } from '../../../domain/replica/replica.ts';
import type { CheckResult } from '../../checks/command-rule.ts';
import { isPending, resourcesOf } from '../../cluster/resources/resource.ts';
import { overtake } from '../../cluster/groups/overtaken.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { completeStep, endJob } from '../../vmm/job.ts';
import { resumeAfterMove } from '../moving/ending.ts';
import { briefClause } from '../refusal-clause.ts';
import { checkAcceptsReplicas } from './checks.ts';
import { replicaObstacleText, type Replicated } from './ends.ts';
import { checkFailover, failOverToReplica, reverseReplica } from './failover.ts';
import { editReplica, replicatedIn, emitReplicaEvent } from './record.ts';
import { startPreparation } from './stages.ts';

export const START_STEP = 'Start the virtual machine';

const workOf = (ctx: Ctx, id: VmId): ReplicaWork => editReplica(ctx, id).work!;

const endStep = (ctx: Ctx, id: VmId, next: ReplicaWork['step'] | null, cause: CauseId): void => {
  const work = workOf(ctx, id);
  editReplica(ctx, id, { work: next && { ...work, step: next } });
  completeStep(ctx, work.job, cause);
};

/** Fails the job. Before the failover, this unlocks the primary, and restarts it if the job shut it down. */
const giveUp = (ctx: Ctx, id: VmId, why: string): void => {
  const { job, resumes, step } = workOf(ctx, id);
  const replica = editReplica(ctx, id, { work: null });
  if (isLocked(replica)) replica.stage = 'replicating';
  const eventId = emitReplicaEvent(ctx, id, 'replicaFailed', { data: { what: 'failover', why } });
  endJob(ctx, ctx.edit('jobs', job), 'failed', eventId);
  const { phase, group } = ctx.world.vms[id];
  if (!resumes || step === 'starting' || isActive(phase)) return;
  resumeAfterMove(ctx, id, eventId);
  if (group === null) return;
  // The resource was not wanted Online when its cluster stopped or stranded it, so its downtime does not count as a
  // failure yet.
  const { cluster, stranded, because } = ctx.world.groups[group];
  const { component, downBecause } = ctx.world.clusters[cluster];
  if (component === null || stranded) overtake(ctx, group, component === null ? downBecause : because);
};

/** Continues with the start step, or ends the job without one. `cause`: the event that ends the previous step. */
export const startOrEnd = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { starts } = workOf(ctx, id);
  endStep(ctx, id, starts ? 'starting' : null, cause);
  if (starts && !isActive(ctx.world.vms[id].phase)) resumeAfterMove(ctx, id, cause);
};

/** The former primary's host must accept replicas, since its copy becomes the replica. */
export const checkCanReverse = (world: ReadWorld, vm: Replicated): CheckResult =>
  checkAcceptsReplicas(world, vm.lastHost, 'reverse');

const finishSending = (ctx: Ctx, vm: Replicated, { job, failsOver, reverses }: ReplicaWork): void => {
  const { world } = ctx;
  const { id, replica } = vm;
  if (!failsOver) return endStep(ctx, id, null, replica.because);
  const refusal = checkFailover(world, vm, 0, job) ?? (reverses ? checkCanReverse(world, vm) : null);
  // Wait until quorum is decided.
  if (refusal?.because === 'quorum-undecided') return;
  if (refusal) return giveUp(ctx, id, briefClause(refusal));
  completeStep(ctx, job, replica.because);
  const eventId = failOverToReplica(ctx, id, 0, replica.because);
  if (reverses) completeStep(ctx, job, eventId);
  startOrEnd(ctx, id, reverses ? reverseReplica(ctx, id, eventId) : eventId);
};

const isComingUp = (world: ReadWorld, { phase, group }: Replicated): boolean =>
  phase.kind === 'starting' ||
  (group !== null &&
    (world.groups[group].work.kind !== 'none' ||
      resourcesOf(world, world.groups[group]).some(({ state }) => isPending(state))));

export const continueFailoverJob = (ctx: Ctx, vm: Replicated): void => {
  const { world } = ctx;
  const { id, phase, replica } = vm;
  const work = replica.work!;
  if (work.step === 'starting') {
    if (phase.kind === 'running') return endStep(ctx, id, null, vm.lastFact);
    return isComingUp(world, vm)
      ? undefined
      : giveUp(ctx, id, 'the replica is in use now, but did not start');
  }
  // A shutdown cannot be canceled, so a job that failed during it could not restart the primary.
  if (phase.kind === 'stopping') return;
  if (replica.obstacle !== null)
    return giveUp(ctx, id, replicaObstacleText(world, vm, replica.obstacle.why, replica));
  if (replica.stage === 'waiting') return giveUp(ctx, id, 'the replica needs a resynchronization');
  if (work.step === 'stopping') {
    if (phase.kind !== 'off') return giveUp(ctx, id, 'the virtual machine did not shut down');
    endStep(ctx, id, 'sending', vm.lastFact);
    startPreparation(ctx, id, vm.lastFact);
  }
  if (replicatedIn(world, id).replica.stage === 'prepared') finishSending(ctx, vm, work);
};
