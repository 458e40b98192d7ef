/**
 * Logs that cannot be sent pile up beside the primary's disks, and fill its volume (R-1822). They are counted at each
 * check. Those of a healthy replication are ignored, so that it needs no checks.
 */
import type { CauseId, VmId } from '../../../domain/ids.ts';
import { keepsUp, peakMBs } from '../../../domain/replica/log.ts';
import { isRemovedAt } from '../../../domain/replica/replica.ts';
import { replicaStatusOf } from '../../../domain/replica/status.ts';
import { HOUR, MINUTE, SECOND, type SimMs } from '../../../domain/units.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { freeSpaceMB, spaceLevelOf } from '../../hardware/lun-space.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { timingOf } from '../../kernel/timing.ts';
import { takeSpace } from './checks.ts';
import type { ReadReplica, Replicated } from './ends.ts';
import { clockIn } from './record.ts';

/** The used space is updated after about this much growth, MiB. */
const STEP_MB = 1_024;

const isLogging = ({ stage }: ReadReplica): boolean =>
  stage === 'copying' || stage === 'replicating' || stage === 'preparing';

/** Logs that can no longer be used stay until a resynchronization or a reversal begins. */
const keepsLogs = (replica: ReadReplica): boolean =>
  ['waiting', 'failedOver', 'completed'].includes(replica.stage) && !isRemovedAt(replica, 'primary');

/** A new first copy begins only when the replica has storage again, so no logs are kept until then (R-2103). */
const lacksStorage = (world: ReadWorld, { machine }: ReadReplica): boolean =>
  machine.luns.some((lun) => world.arrays[world.luns[lun].array].damage);

const isBehind = (world: ReadWorld, replica: ReadReplica): boolean =>
  isLogging(replica) &&
  !lacksStorage(world, replica) &&
  replicaStatusOf(replica, clockIn(world)).trouble !== null &&
  !keepsUp(replica, clockIn(world));

export const dropWaitingLogs = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { waiting } = ctx.world.vms[id].replica!;
  if (!waiting) return;
  if (Object.hasOwn(ctx.world.luns, waiting.lun)) takeSpace(ctx, waiting.lun, -waiting.megabytes, cause);
  ctx.edit('vms', id).replica!.waiting = undefined;
};

/** Updates the space that unsent logs take on the primary's volume. The record's logs must be current. */
export const countWaitingLogs = (ctx: Ctx, { id, luns: [lun], replica }: Replicated): void => {
  const { world } = ctx;
  if (keepsLogs(replica)) return;
  const wantedMB = isBehind(world, replica)
    ? Math.floor(sumOf(replica.log.unsent, (it) => it.megabytes) / timingOf(world).megabytesPerMiB)
    : 0;
  if (wantedMB === 0 || replica.waiting?.lun !== lun) dropWaitingLogs(ctx, id, replica.because);
  const [countedMB, freeMB] = [replica.waiting?.megabytes ?? 0, freeSpaceMB(world, lun)];
  const moreMB = Math.min(wantedMB - countedMB, Math.max(0, freeMB));
  if (moreMB === 0) return;
  ctx.edit('vms', id).replica!.waiting = { lun, megabytes: countedMB + moreMB };
  const isNews = moreMB > 0 && spaceLevelOf(world, lun, freeMB - moreMB) !== spaceLevelOf(world, lun, freeMB);
  const emitOptions = { data: { freeMB: freeMB - moreMB }, cause: replica.because };
  takeSpace(ctx, lun, moreMB, isNews ? ctx.emit('replicaLogsGrew', { lun }, emitOptions) : emitOptions.cause);
};

/**
 * Returns the time of the next count. Counts get more frequent as the volume fills, and fall on whole minutes, so that
 * replicas share them.
 */
export const logsCountedAt = (world: ReadWorld, { luns: [lun], replica }: Replicated): SimMs => {
  const rateMBs = isBehind(world, replica)
    ? Math.max(
        peakMBs(replica.log.load),
        replica.waiting && replica.stage !== 'copying' ? replica.log.sendsMBs : 0,
      )
    : 0;
  if (rateMBs === 0) return Infinity;
  const ms = (Math.min(STEP_MB, freeSpaceMB(world, lun) / world.luns[lun].vms.length) / rateMBs) * SECOND;
  return clockIn(world).next(world.now, ms > HOUR ? HOUR : ms > 10 * MINUTE ? 10 * MINUTE : MINUTE);
};
