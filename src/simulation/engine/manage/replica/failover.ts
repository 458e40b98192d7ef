/** The failover to a replica, and the reversal of replication that ends it (R-1812 to R-1814, R-1816). */
import { jobLabel } from '../../../domain/actions/job-labels.ts';
import { textsOfNote } from '../../../domain/connect/note.ts';
import { runningMs } from '../../../domain/connect/uptime.ts';
import { guaranteedMB, vmMemoryMB } from '../../../domain/hosts/memory.ts';
import type { CauseId, HostId, JobId, VmId } from '../../../domain/ids.ts';
import { isFrom2012 } from '../../../domain/machines/guest-abilities.ts';
import {
  FILE_WORK,
  isActive,
  isBlockingStart,
  vmHost,
  vmStatus,
  waitsForStorage,
} from '../../../domain/machines/vm-status.ts';
import { isLocked, isRemovedAt } from '../../../domain/replica/replica.ts';
import { writesMBs } from '../../../domain/array-replication/backlog.ts';
import { copyLossText } from '../../../domain/array-replication/loss.ts';
import { SECOND } from '../../../domain/units.ts';
import { checkMayLeave } from '../../checks/lun-checks.ts';
import { checkInOrder, refuse, type CheckResult } from '../../checks/command-rule.ts';
import { jobOn } from '../../checks/vm-at-rest.ts';
import { isController } from '../../hardware/directory.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { editNote, rewindDisk } from '../../hyperv/note.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { pointsNow } from '../copy-loss.ts';
import { pointsAtStake } from '../discarded-work.ts';
import { ENCRYPTED_COPY, isEncrypted } from '../../../domain/machines/encryption.ts';
import { checkHostInService } from '../moving/target.ts';
import { startFormerPrimary } from './after-failover.ts';
import {
  checkAcceptsReplicas,
  checkNothingBlocksSending,
  refusalDetailsOf,
  checkHasBroker,
  checkHasNoTest,
  checkReached,
  replicaNextStepOf,
  checkReplicating,
} from './checks.ts';
import {
  areConnected,
  canHold,
  holderOf,
  hostsAtLocation,
  isReplicated,
  obstacleTo,
  senderOf,
  type Replicated,
  mayReturn,
} from './ends.ts';
import { editReplica, changeLog, replicatedIn, emitReplicaEvent, replicatedLoadOf } from './record.ts';
import { compareMs, replicatedDataMB } from './comparison.ts';
import { swap } from './swap.ts';

export const checkPoint = (world: ReadWorld, vm: Replicated, point: number): CheckResult => {
  if (vm.replica.former !== null) return checkReplicating(vm, 'a replica that has not been failed over to');
  const { length } = pointsNow(world, vm);
  if (length === 0)
    return refuse('replica-has-no-copy', 'vm', { vm: vm.name, nextStep: replicaNextStepOf(vm) });
  const count = isLocked(vm.replica) ? 0 : length - 1;
  return Number.isInteger(point) && point >= 0 && point <= count
    ? null
    : refuse('no-such-recovery-point', 'point', { vm: vm.name, count });
};

/**
 * The host on which the other copy would start: its holder if that is in service with enough memory, else the available
 * node with the most free memory.
 */
export const failoverHostOf = (world: ReadWorld, vm: Replicated): HostId => {
  const { replica } = vm;
  const holder = holderOf(world, replica)!;
  const freeOn = (host: HostId) => freeMemoryMB({ world }, host);
  const able = hostsAtLocation(world, replica).filter(
    (host) =>
      canHold(world, host, replica) && checkHostInService(world, vm, host, replica.cluster !== null) === null,
  );
  const needMB = vmMemoryMB(guaranteedMB({ ...replica.machine, heldMB: null }));
  if (able.includes(holder) && freeOn(holder) >= needMB) return holder;
  return able.toSorted((a, b) => freeOn(b) - freeOn(a)).at(0) ?? holder;
};

const checkOnVm = (refusal: CheckResult): CheckResult => refusal && { ...refusal, field: 'vm' };

export const checkDisksAreSettled = (world: ReadWorld, { replica }: Replicated): CheckResult =>
  checkInOrder(
    ...replica.machine.luns.map(
      (lun) => () => (world.luns[lun].kind === 'plain' ? checkMayLeave(world, lun) : null),
    ),
  );

export const checkFailoverTarget = (world: ReadWorld, vm: Replicated): CheckResult =>
  checkReached(world, vm) ??
  checkOnVm(
    checkHostInService(world, vm, failoverHostOf(world, vm), vm.replica.cluster !== null) ??
      checkDisksAreSettled(world, vm),
  );

/**
 * Checks that no other operation is using the virtual machine. Its host or cluster need not respond. `own`: the calling
 * job.
 */
export const checkReplicaFree = (world: ReadWorld, vm: Replicated, own?: JobId): CheckResult => {
  const job = jobOn(world, vm.id);
  const isHeld = allOf(world.sites).some(({ failover }) => failover?.endedAt === null);
  const state =
    (job && job !== own && `part of the job "${jobLabel(world.jobs[job].kind)}"`) ||
    ((vm.migration ?? vm.move) && 'moving') ||
    (isBlockingStart(vm.fileWork) && FILE_WORK[vm.fileWork!.kind]) ||
    (isHeld && 'waiting for a site failover');
  return state ? refuse('operation-pending', 'vm', { group: vm.name, state }) : null;
};

/**
 * Refuses if the replica sees the primary running. A primary that is cut off cannot be seen, and keeps running
 * (R-1813).
 */
const checkNotSeen = (world: ReadWorld, vm: Replicated, point: number): CheckResult => {
  const host = vmHost(vm.phase);
  if (
    host === null ||
    world.hosts[host].vmms === 'stopped' ||
    !areConnected(world, host, failoverHostOf(world, vm))
  )
    return null;
  return refuse('primary-is-running', 'vm', {
    ...refusalDetailsOf(world, vm),
    state: vmStatus(vm.phase),
    host: world.hosts[host].name,
    // A planned failover takes the present data along, and its reversal removes all recovery points.
    ...((point > 0 || isEncrypted(vm)) && { nextStep: 'Turn the primary off first.' }),
  });
};

export const checkFailover = (world: ReadWorld, vm: Replicated, point: number, own?: JobId): CheckResult =>
  (point === 0 && mayReturn(world, vm) ? null : checkPoint(world, vm, point)) ??
  checkHasNoTest(world, vm) ??
  checkFailoverTarget(world, vm) ??
  checkNotSeen(world, vm, point) ??
  checkReplicaFree(world, vm, own);

/**
 * Whether the primary must be turned off first: one paused for lack of storage still counts as running (R-1813,
 * R-1817).
 */
export const needsTurnOff = (world: ReadWorld, id: VmId, point = 0): boolean => {
  const vm = world.vms[id];
  return (
    isReplicated(vm) &&
    waitsForStorage(vm.phase) &&
    ['primary-is-running', 'operation-pending'].includes(checkFailover(world, vm, point)?.because ?? '')
  );
};

const restarts = (
  world: ReadWorld,
  { resource, startsWithHost, startsIfRunning, wasRunning, phase }: Replicated,
): boolean =>
  resource === null
    ? startsWithHost || (startsIfRunning && (wasRunning || isActive(phase)))
    : world.resources[resource].wanted;

/** Fails over to a recovery point, leaving the virtual machine off at the replica. Returns the event id. */
export const failOverToReplica = (ctx: Ctx, id: VmId, point: number, cause: CauseId): CauseId => {
  const { world } = ctx;
  const vm = replicatedIn(world, id);
  const [loss, logged] = [pointsAtStake(world, vm)[point], pointsNow(world, vm)[point]];
  const { at: pointAt, workLostMs, missingDisks } = loss;
  const [host, wasActive, { stage, paused }] = [failoverHostOf(world, vm), isActive(vm.phase), vm.replica];
  const isPlanned = stage === 'prepared';
  const former = {
    runsSince: null,
    restarts: !isPlanned && restarts(world, vm),
    needsResync: paused === 'failed' || (stage !== 'replicating' && !isLocked(vm.replica)),
    subnet: vm.subnet,
    ...(wasActive && {
      inside: { bootedAt: vm.bootedAt, ranMs: runningMs(vm, world.now), note: textsOfNote(vm.note).text },
    }),
  };
  const eventId = emitReplicaEvent(ctx, id, 'replicaFailedOver', {
    host,
    data: {
      lost: copyLossText(loss),
      workLostMs,
      ...(workLostMs !== logged.workLostMs && { pointAt }),
      ...(isEncrypted(vm, pointAt) && ENCRYPTED_COPY),
    },
    cause,
  });
  swap(ctx, id, host, eventId);
  if (vm.note) editNote(ctx, id).former = [...vm.note.saves];
  rewindDisk(ctx, id, pointAt);
  const lastFailover = {
    at: world.now,
    isPlanned,
    pointAt,
    workLostMs,
    ...(missingDisks && { missingDisks }),
  };
  editReplica(ctx, id, {
    stage: isRemovedAt(vm.replica, 'replica') ? 'completed' : 'failedOver',
    paused: null,
    obstacle: null,
    former,
    lastFailover,
  });
  if (wasActive) startFormerPrimary(ctx, id, eventId);
  if (isPlanned) return eventId;
  ctx.edit('vms', id).memoryLost = true;
  const isDirectory = vm.app === 'domain-controller' || isController(world, id);
  if (isDirectory && !isFrom2012(vm.guest))
    emitReplicaEvent(ctx, id, 'replicaRisksRollback', { cause: eventId });
  return eventId;
};

/** Checks that replication can be reversed: the former primary's end must accept replicas, too (R-1800). */
export const checkWayBack = (world: ReadWorld, vm: Replicated): CheckResult =>
  checkAcceptsReplicas(world, vm.replica.host, 'vm') ??
  checkHasBroker(world, world.hosts[vm.lastHost].cluster, 'vm') ??
  checkNothingBlocksSending(world, vm, obstacleTo(world, senderOf(world, vm), vm.replica), vm.replica);

/**
 * Reverses replication (R-1814). After a planned failover the two copies were equal; after any other, they must be
 * compared first.
 */
export const reverseReplica = (ctx: Ctx, id: VmId, cause: CauseId): CauseId => {
  const { world } = ctx;
  const vm = replicatedIn(world, id);
  const { at, isPlanned } = vm.replica.lastFailover!;
  const { log } = editReplica(ctx, id, {
    stage: isPlanned ? 'replicating' : 'ready',
    former: null,
    pointsFrom: world.now + 1,
  });
  const ownMB = (writesMBs(replicatedLoadOf(world, vm).iops) * (world.now - at)) / SECOND;
  // A disaster has left nothing to compare.
  const isEmpty = world.nextId.recovery !== undefined && log.resyncMB >= replicatedDataMB(world, vm);
  const unequal = {
    lastCopyAt: null,
    resyncMB: log.resyncMB + ownMB,
    compareMs: isEmpty ? 0 : compareMs(world, vm),
  };
  changeLog(ctx, id, { missed: 0, countedFrom: world.now, ...(isPlanned ? { lastCopyAt: at } : unequal) });
  const what = `was reversed: ${refusalDetailsOf(world, vm).server} now has the replica`;
  return emitReplicaEvent(ctx, id, 'replicaChanged', { data: { what }, cause });
};
