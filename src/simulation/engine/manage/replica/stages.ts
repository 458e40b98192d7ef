/** The stage transitions of a replication: first copy, interruption, resynchronization and preparation. */
import { formatDuration } from '../../../../lib/format/format.ts';
import type { CauseId, VmId } from '../../../domain/ids.ts';
import { NOTHING_MB, withClosedLog } from '../../../domain/replica/log.ts';
import type { ReplicaLog } from '../../../domain/replica/replica.ts';
import { isOverflowing, obstacleNoticedAt, resyncOpensAt } from '../../../domain/replica/status.ts';
import { backlogMB } from '../../../domain/array-replication/backlog.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { unwant } from '../machines/stop.ts';
import { replicatedDisksMB, replicaObstacleText, type Replicated } from './ends.ts';
import { editReplica, changeLog, clockIn, replicatedIn, emitReplicaEvent } from './record.ts';
import { compareMs, replicatedDataMB } from './comparison.ts';

/** Starts sending the disks, or their differences, as of now. Later writes go into logs, which are sent afterward. */
export const startSendingDisks = (ctx: Ctx, id: VmId, megabytes: number): void => {
  editReplica(ctx, id, { stage: 'copying' });
  changeLog(ctx, id, { resyncMB: megabytes, unsent: [], copyOf: ctx.world.now });
};

/** R-1809: compares all blocks. The recovery points stay until the differences have arrived. */
export const startComparison = (ctx: Ctx, id: VmId, cause?: CauseId): void => {
  const ms = compareMs(ctx.world, replicatedIn(ctx.world, id));
  editReplica(ctx, id, { stage: 'comparing' });
  changeLog(ctx, id, { compareMs: ms });
  emitReplicaEvent(ctx, id, 'replicaComparing', {
    data: { time: formatDuration(ms) },
    ...(cause && { cause }),
  });
};

export const forgetFirstCopy = (ctx: Ctx, id: VmId): void => {
  delete editReplica(ctx, id).firstCopy;
};

const startExport = (ctx: Ctx, vm: Replicated, cause: CauseId): void => {
  const megabytes = replicatedDataMB(ctx.world, vm);
  startSendingDisks(ctx, vm.id, megabytes);
  editReplica(ctx, vm.id, { firstCopy: { step: 'exporting', megabytes } });
  changeLog(ctx, vm.id, { compareMs: 0 });
  const what = `began to write its first copy of ${Math.round(megabytes)} MB to external media`;
  emitReplicaEvent(ctx, vm.id, 'replicaChanged', { data: { what }, cause });
};

/** Ends the export. The replica still lacks all the data until the import. */
const endExport = (ctx: Ctx, id: VmId, megabytes: number): void => {
  editReplica(ctx, id, { firstCopy: { step: 'exported', megabytes } });
  changeLog(ctx, id, { resyncMB: megabytes });
  emitReplicaEvent(ctx, id, 'replicaChanged', {
    data: { what: 'has its first copy on external media, ready to be imported' },
  });
};

/**
 * Starts the first copy (R-1804). After an unplanned failover and its reversal, the other copy already has most of the
 * data (R-1814).
 */
export const startFirstCopy = (ctx: Ctx, id: VmId, cause: CauseId, onMedia = false): void => {
  const vm = replicatedIn(ctx.world, id);
  if (onMedia) return startExport(ctx, vm, cause);
  forgetFirstCopy(ctx, id);
  if (vm.replica.log.compareMs > 0) return startComparison(ctx, id, cause);
  const megabytes = replicatedDataMB(ctx.world, vm);
  startSendingDisks(ctx, id, megabytes);
  emitReplicaEvent(ctx, id, 'replicaCopying', {
    host: vm.replica.host,
    data: { megabytes: Math.round(megabytes) },
    cause,
  });
};

/**
 * Requires a resynchronization, because the logs no longer record all changes (R-1808). A running first copy restarts;
 * one that has not begun is unaffected.
 */
export const needResync = (ctx: Ctx, id: VmId, why: string, cause?: CauseId): void => {
  const { stage, former, log, because, firstCopy } = replicatedIn(ctx.world, id).replica;
  if (former !== null || stage === 'ready' || stage === 'waiting') return;
  // The copy on the media stays usable, and is compared after its import.
  if (firstCopy?.step === 'exported' || firstCopy?.step === 'importing')
    return void editReplica(ctx, id, { firstCopy: { ...firstCopy, spoiled: why } });
  if (log.lastCopyAt === null)
    return stage === 'comparing'
      ? startComparison(ctx, id, cause)
      : startFirstCopy(ctx, id, cause ?? because, firstCopy?.step === 'exporting');
  editReplica(ctx, id, { stage: 'waiting' });
  emitReplicaEvent(ctx, id, 'replicaNeedsResync', { data: { why }, ...(cause && { cause }) });
};

/** Locks the primary, which is off, and sends its remaining writes (R-1812). */
export const startPreparation = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  unwant(ctx, id, cause);
  const replica = editReplica(ctx, id, { stage: 'preparing', because: cause });
  replica.log = withClosedLog(replica.log);
};

/** Rule: the fault of R-1823 stops the replication with an error. */
export const stopWithError: Rule<'vm'> = (ctx, { vm }) => {
  editReplica(ctx, vm, { paused: 'error' });
  emitReplicaEvent(ctx, vm, 'replicaStopped', { cause: ctx.cause });
};

const notice = (ctx: Ctx, id: VmId): void => {
  const replica = editReplica(ctx, id);
  const { why, because: cause } = replica.obstacle!;
  const data = { why: replicaObstacleText(ctx.world, replicatedIn(ctx.world, id), why, replica) };
  replica.obstacle = { ...replica.obstacle!, isNoticed: true };
  if (why === 'disk') {
    replica.paused = 'failed';
    emitReplicaEvent(ctx, id, 'replicaFailed', { data: { ...data, what: 'replication' }, cause });
  } else if (why === 'primary') {
    // No host of the primary is left to log it.
    emitReplicaEvent(ctx, id, 'replicaChanged', { data: { what: `stopped: ${data.why}` }, cause });
  } else {
    emitReplicaEvent(ctx, id, 'replicaInterrupted', { data, cause });
    emitReplicaEvent(ctx, id, 'replicaRetries');
  }
};

/** The size of the differences that a comparison finds. A block that was written many times is sent once. */
const differencesMB = (world: ReadWorld, vm: Replicated, log: ReplicaLog): number =>
  Math.min(replicatedDataMB(world, vm), backlogMB(log));

/** The data that the other copy still lacks. The logs of a former primary that was not prepared are never sent. */
export const pendingMB = (world: ReadWorld, vm: Replicated, log: ReplicaLog): number => {
  const { stage, former, lastFailover } = vm.replica;
  if (former !== null && !lastFailover!.isPlanned) return 0;
  if (stage === 'ready' && log.compareMs === 0) return replicatedDataMB(world, vm);
  return ['ready', 'waiting', 'comparing'].includes(stage) ? differencesMB(world, vm, log) : backlogMB(log);
};

const endComparison = (ctx: Ctx, vm: Replicated): void => {
  const megabytes = differencesMB(ctx.world, vm, vm.replica.log);
  startSendingDisks(ctx, vm.id, megabytes);
  emitReplicaEvent(ctx, vm.id, 'replicaCompared', { data: { megabytes: Math.round(megabytes) } });
};

const endCopy = (ctx: Ctx, { id, replica: { log, host, pointsFrom, firstCopy } }: Replicated): void => {
  if (firstCopy?.step === 'exporting') return endExport(ctx, id, firstCopy.megabytes);
  forgetFirstCopy(ctx, id);
  editReplica(ctx, id, { stage: 'replicating', pointsFrom: Math.max(pointsFrom, log.copyOf) });
  changeLog(ctx, id, { resyncMB: 0, lastCopyAt: log.copyOf, missed: 0, countedFrom: ctx.world.now });
  emitReplicaEvent(ctx, id, 'replicaCopied', { host });
  if (firstCopy?.step === 'importing' && firstCopy.spoiled) needResync(ctx, id, firstCopy.spoiled);
};

const endPreparation = (ctx: Ctx, id: VmId): void => {
  editReplica(ctx, id, { stage: 'prepared' });
  changeLog(ctx, id, { unsent: [], lastCopyAt: ctx.world.now });
  emitReplicaEvent(ctx, id, 'replicaPrepared');
};

/** Performs the stage transitions that are due. The logs must be current. */
export const advanceStages = (ctx: Ctx, id: VmId): void => {
  const { world } = ctx;
  const [vm, clock] = [replicatedIn(world, id), clockIn(world)];
  const { replica } = vm;
  const isAt = (stage: typeof replica.stage) => replica.stage === stage;
  if (isAt('replicating') && isOverflowing(replica.log, replicatedDisksMB(world, vm)))
    needResync(ctx, id, 'its logs have grown to half the size of its disks', replica.obstacle?.because);
  if ((obstacleNoticedAt(replica, clock) ?? Infinity) <= world.now) notice(ctx, id);
  if (replica.paused !== null || replica.obstacle !== null) return;
  if (replica.firstCopy?.step === 'scheduled' && replica.firstCopy.at <= world.now)
    startFirstCopy(ctx, id, replica.because, replica.firstCopy.onMedia);
  if (isAt('waiting') && replica.autoResynchronize && resyncOpensAt(replica, clock, world.now) === world.now)
    startComparison(ctx, id);
  if (isAt('comparing') && replica.log.compareMs === 0) endComparison(ctx, vm);
  if (isAt('copying') && replica.log.resyncMB <= NOTHING_MB) endCopy(ctx, vm);
  if (isAt('preparing') && backlogMB(replica.log) <= NOTHING_MB) endPreparation(ctx, id);
};
