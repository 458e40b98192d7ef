/** The stages of a move: save, transfer, restore. */
import type { CauseId, JobId, VmId } from '../../../domain/ids.ts';
import { SECOND } from '../../../domain/units.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import type { VmMove } from '../../../domain/machines/vm-move.ts';
import { addNetworkLinks } from '../../hardware/links.ts';
import { freeSpaceMB } from '../../hardware/lun-space.ts';
import { recheckMoves } from '../../hardware/moves.ts';
import type { Ctx, ReadWorld, Rule, Rules } from '../../kernel/context.ts';
import { rerouteFlow, stallFlow, startFlow } from '../../kernel/flows.ts';
import { timingOf } from '../../kernel/timing.ts';
import type { World } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import {
  checkClusterIsUp,
  checkDecided,
  checkSettled,
  checkOwnerAnswers,
} from '../../checks/cluster-checks.ts';
import { checkOwner, shortage } from '../../checks/lun-checks.ts';
import { refuse, type CheckResult } from '../../checks/command-rule.ts';
import { completeStep, endJob } from '../../vmm/job.ts';
import { briefClause } from '../refusal-clause.ts';
import { completeMove } from './arrival.ts';
import { forgetMove, resumeAfterMove, undoMove, unplanOutage } from './ending.ts';
import { hasItsTurn } from './live.ts';
import { isPausedAtEitherEnd, transferLinksOf, whyBroken, type Machine } from './route.ts';
import { checkSan, filesMB, isSharedVolume, ownerAt, storedMB } from './storage.ts';
import { checkMoveTarget } from './target.ts';
import { settleGrowth } from '../../hyperv/disk-growth.ts';
import { assignedMB } from '../../hyperv/memory.ts';
import { whyConnectionRefused } from '../../hardware/network.ts';

/** Our assumption for unmasking the LUNs, a rescan on the target, and mounting them. */
const SAN_MS = 30 * SECOND;

const update = (ctx: Ctx, id: VmId, change: Partial<VmMove>): VmMove => {
  const vm = ctx.edit('vms', id);
  return (vm.move = { ...vm.move!, ...change });
};

const schedulePoll = (ctx: Ctx, vm: VmId): void =>
  ctx.after(SECOND, 'vmm.moveGoesOn', { vm }, { class: PRIORITY.action });

/**
 * Starts the transfer. A SAN transfer is modeled as a one-megabyte flow, so that it shows progress and stalls with the
 * storage, like a copy.
 */
export const beginTransfer = (ctx: Ctx, id: VmId, because: CauseId): void => {
  const { world } = ctx;
  const vm = world.vms[id];
  const refused = vm.move!.live && vm.move!.from !== vm.move!.to && whyConnectionRefused(world, vm.move!);
  if (refused) return undoMove(ctx, id, refused);
  const move = update(ctx, id, { stage: 'transferring', since: world.now });
  const { from, to, lun } = move;
  const { megabytesPerMiB, stream } = timingOf(world);
  const memoryMB = move.live && from !== to ? assignedMB(world, id) : 0;
  const megabytes = (memoryMB > 0 ? storedMB(vm) : filesMB(vm)) + memoryMB;
  const cause =
    lun === null
      ? ctx.emit('moveOverSan', { vm: id, host: to }, { cause: because })
      : ctx.emit(
          move.converts ? 'vmConverting' : memoryMB > 0 ? 'moveCopyingLive' : 'moveCopying',
          { vm: id, host: to, lun },
          { data: { megabytes: Math.round(megabytes) }, cause: because },
        );
  ctx.edit('vms', id).lastFact = cause;
  for (const host of [from, to]) addNetworkLinks(world as World, host);
  const work =
    lun === null
      ? { total: 1, cap: 1 / SAN_MS }
      : { total: Math.max(1, megabytes) * megabytesPerMiB, cap: stream / 1000 };
  const way = { links: transferLinksOf(world, vm, move), stalled: isPausedAtEitherEnd(world, vm, move) };
  const flow = startFlow(ctx, {
    kind: 'move',
    vm: id,
    host: from,
    lun: vm.luns[0],
    ...work,
    ...way,
    next: 'vmm.moveTransferred',
    cause,
  });
  update(ctx, id, { flow });
};

export const checkSourceCanRelease = (world: ReadWorld, { group }: Machine, job: JobId): CheckResult => {
  if (group === null) return null;
  const { cluster } = world.groups[group];
  return (
    checkClusterIsUp(world, cluster, 'vm') ??
    checkDecided(world, cluster, 'vm') ??
    checkSettled(world, group, 'vm', job) ??
    checkOwnerAnswers(world, group)
  );
};

type Placed = Pick<VmMove, 'from' | 'to' | 'lun' | 'clustered' | 'reservedMB'>;

/** Checks the target storage again, since hours may have passed since the LUN was chosen. */
export const checkStorageStillFits = (world: ReadWorld, vm: Machine, move: Placed): CheckResult => {
  if (move.lun === null) return checkSan(world, vm, move.from, move);
  const lun = world.luns[move.lun];
  const [needMB, freeMB] = [Math.ceil(filesMB(vm)), freeSpaceMB(world, lun.id) + Math.ceil(move.reservedMB)];
  if (needMB > freeMB)
    return refuse('move-lacks-space', 'lun', { vm: vm.name, lun: lun.name, ...shortage(needMB, freeMB) });
  if (isSharedVolume(lun)) return null;
  const other =
    move.clustered || lun.cluster !== null
      ? [...lun.vms, ...lun.incoming].find((it) => it !== vm.id)
      : undefined;
  if (other !== undefined)
    return refuse('lun-not-empty', 'lun', { lun: lun.name, user: world.vms[other].name });
  return checkOwner(world, ownerAt(world, move), lun);
};

/**
 * Switches over only if the target still passes its checks. Waits while a cluster operation is pending or quorum is
 * undecided.
 */
const finishTransfer = (ctx: Ctx, vm: Machine, move: VmMove): void => {
  const { world } = ctx;
  // Disk growth during the copy must fit, too.
  if (move.live) for (const lun of vm.luns) settleGrowth(ctx, lun);
  const refusal =
    checkSourceCanRelease(world, vm, move.job) ??
    checkMoveTarget(world, vm, move.to, move.clustered) ??
    checkStorageStillFits(world, vm, move);
  if (refusal?.because === 'operation-pending' || refusal?.because === 'quorum-undecided')
    return schedulePoll(ctx, vm.id);
  if (refusal) return undoMove(ctx, vm.id, briefClause(refusal));
  const eventId = completeMove(ctx, vm.id, move);
  completeStep(ctx, move.job, eventId);
  if (!move.resumes) return forgetMove(ctx, vm.id, eventId);
  update(ctx, vm.id, { stage: 'restoring', reservedMB: 0 });
  resumeAfterMove(ctx, vm.id, eventId);
  ctx.after(SECOND, 'vmm.moveGoesOn', { vm: vm.id }, { class: PRIORITY.action, cause: eventId });
};

const continueTransfer = (ctx: Ctx, vm: Machine, move: VmMove): void => {
  const { world } = ctx;
  const why = whyBroken(world, vm, move);
  if (why !== null) return undoMove(ctx, vm.id, why);
  const stalled = isPausedAtEitherEnd(world, vm, move);
  if (move.flow === null) return stalled ? schedulePoll(ctx, vm.id) : finishTransfer(ctx, vm, move);
  // The flow may have ended in this instant, and its id may already be reused.
  if (world.flows[move.flow]?.vm !== vm.id) return;
  rerouteFlow(ctx, move.flow, transferLinksOf(world, vm, move));
  stallFlow(ctx, move.flow, stalled, ctx.cause);
};

/** A restore that fails is left to the cluster, which may try other nodes; the job waits for that. */
const continueRestore = (ctx: Ctx, { id, phase, group, lastFact }: Machine, { job, to }: VmMove): void => {
  const isRunning = phase.kind === 'running' || phase.kind === 'paused';
  const isTried = isActive(phase) || (group !== null && ctx.world.groups[group].work.kind !== 'none');
  if (!isRunning && isTried) return schedulePoll(ctx, id);
  forgetMove(ctx, id, lastFact);
  if (isRunning) return completeStep(ctx, job, lastFact);
  const eventId = ctx.emit('moveNotRestored', { vm: id, host: to }, { cause: lastFact });
  unplanOutage(ctx, id, eventId);
  endJob(ctx, ctx.edit('jobs', job), 'failed', eventId);
};

const awaitTurn = (ctx: Ctx, vm: Machine, move: VmMove): void => {
  const why = whyBroken(ctx.world, vm, move);
  if (why !== null) undoMove(ctx, vm.id, why);
  else if (hasItsTurn(ctx.world, vm.id)) beginTransfer(ctx, vm.id, ctx.world.jobs[move.job].because);
};

/** Rule: advances a move after any change that it may depend on. A save is never interrupted, not even by Cancel. */
const continueMove: Rule<'vm'> = (ctx, ids) => {
  const vm = ctx.world.vms[ids.vm];
  const { move, phase } = vm;
  if (move === null || (move.stage === 'saving' && phase.kind === 'saving')) return;
  if (ctx.world.jobs[move.job]?.state !== 'running') return undoMove(ctx, vm.id, null);
  if (move.stage === 'restoring') return continueRestore(ctx, vm, move);
  if (move.stage === 'transferring') return continueTransfer(ctx, vm, move);
  if (move.stage === 'queued') return awaitTurn(ctx, vm, move);
  const why =
    phase.kind === 'saved'
      ? whyBroken(ctx.world, vm, { ...move, since: ctx.world.now })
      : 'its state could not be saved';
  if (why !== null) return undoMove(ctx, vm.id, why);
  completeStep(ctx, move.job, ctx.cause);
  beginTransfer(ctx, vm.id, ctx.cause);
};

/** Rule: the last byte has arrived. */
const moveTransferred: Rule<'vm'> = (ctx, ids) => {
  if (ctx.world.vms[ids.vm].move?.stage !== 'transferring') return;
  update(ctx, ids.vm, { flow: null });
  continueMove(ctx, ids);
};

export const moveRules: Rules = {
  'vmm.moveGoesOn': continueMove,
  'vmm.moveTransferred': moveTransferred,
  'vmm.movesFollow': (ctx) => recheckMoves(ctx, ctx.cause),
};
