/**
 * Storage jobs, which repair gaps. Between two changes, every gap grows or shrinks at a constant rate, so only its end
 * needs a queue entry (R-1510).
 */
import type { HostId } from '../../../domain/ids.ts';
import { leftMBAt, repairRate, isAway } from '../../../domain/pools/copies.ts';
import { freeMB } from '../../../domain/pools/layouts.ts';
import { isOnline, type VolumeGap } from '../../../domain/pools/pool.ts';
import type { SimMs } from '../../../domain/units.ts';
import { formatMB } from '../../../../lib/format/format.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { volumesIn } from '../../hardware/pools.ts';
import { emitPoolEvent, type PoolUpdateContext } from './update-context.ts';
import { gapGrowthOf, writesOn } from './gaps.ts';
import { speedOf } from '../../../domain/load/speed.ts';

/** Amounts below this are rounding errors, MiB. */
const NOTHING_MB = 1e-6;

/**
 * Advances the gaps to the current time. Rebuilding a pulled drive's data elsewhere also covers the writes that it
 * missed.
 */
export const settleGaps = (it: PoolUpdateContext): void => {
  const { pool } = it;
  const { now } = it.ctx.world;
  for (const gap of pool.gaps) {
    gap.leftMB = leftMBAt(pool, gap, now);
    gap.totalMB = Math.max(gap.totalMB, gap.leftMB);
  }
  pool.at = now;
  const done = pool.gaps.filter(({ state, leftMB }) => state === 'repairing' && leftMB < NOTHING_MB);
  const endsWith = (gap: VolumeGap, ended: VolumeGap): boolean =>
    gap === ended ||
    (ended.kind === 'retired' &&
      gap.lun === ended.lun &&
      gap.host === ended.host &&
      gap.drive === ended.drive);
  pool.gaps = pool.gaps.filter((gap) => !done.some((ended) => endsWith(gap, ended)));
  if (done.length > 0) it.cause = done[0].because;
};

/**
 * An offline volume waits for absent servers and drives, which may hold the only current copy. Once all are present, it
 * repairs from what they have.
 */
const stateOf = (it: PoolUpdateContext, gap: VolumeGap, hasRoom: boolean): VolumeGap['state'] => {
  const { pool } = it;
  const { state } = it.ctx.world.luns[gap.lun].inPool!;
  const hasSource =
    isOnline(state) || (pool.hasQuorum && !pool.gaps.some((one) => one.lun === gap.lun && isAway(pool, one)));
  if (!hasSource || isAway(pool, { host: gap.host, drive: null })) return 'waiting';
  if (gap.kind === 'missed') return isAway(pool, gap) ? 'waiting' : 'repairing';
  return hasRoom || gap.kind === 'cacheFailed' ? 'repairing' : 'suspended';
};

const emitChanged = (it: PoolUpdateContext, host: HostId, gaps: readonly VolumeGap[]): void => {
  for (const [state, some] of Map.groupBy(gaps, (gap) => gap.state)) {
    if (state === 'waiting') continue;
    const amount = formatMB(sumOf(some, ({ leftMB }) => leftMB));
    const eventId = emitPoolEvent(
      it,
      state === 'repairing' ? 'poolRepairStarted' : 'poolRepairSuspended',
      { host },
      { amount },
    );
    for (const gap of some) gap.because = eventId;
  }
};

const emitStaleSources = (it: PoolUpdateContext, changed: readonly VolumeGap[]): void => {
  for (const lun of new Set(changed.flatMap((gap) => (gap.state === 'repairing' ? gap.lun : []))))
    if (!isOnline(it.ctx.world.luns[lun].inPool!.state)) emitPoolEvent(it, 'poolRepairsFromStale', { lun });
};

/** A repair reads and writes all servers whose drives are in use, so the slowest sets its pace (R-1967). */
export const repairSpeed = ({ ctx: { world }, array, pool }: PoolUpdateContext): number =>
  Math.min(
    speedOf(world.arrays[array]),
    ...pool.servers.flatMap(({ host }) =>
      isAway(pool, { host, drive: null }) ? [] : speedOf(world.hosts[host]),
    ),
  );

/** Decides which gaps are repaired, and gives each its rate. The jobs share the rate of the pool equally. */
export const updateRepairs = (it: PoolUpdateContext): void => {
  const { ctx, pool } = it;
  if (pool.gaps.length === 0) return;
  const volumes = volumesIn(ctx.world, it.array);
  const hasRoom = freeMB(pool, volumes) > -NOTHING_MB;
  const changed = pool.gaps.filter((gap) => gap.state !== stateOf(it, gap, hasRoom));
  for (const gap of changed) Object.assign(gap, { state: stateOf(it, gap, hasRoom), since: pool.at });
  for (const [host, gaps] of Map.groupBy(changed, (gap) => gap.host)) emitChanged(it, host, gaps);
  emitStaleSources(it, changed);
  const running = pool.gaps.filter(({ state }) => state === 'repairing').length;
  for (const [lun, gaps] of Map.groupBy(pool.gaps, (gap) => gap.lun)) {
    const volume = ctx.world.luns[lun];
    const writes = isOnline(volume.inPool!.state) ? writesOn(ctx.world, volume) : 0;
    for (const gap of gaps)
      if (gap.state === 'repairing') gap.rate = -repairRate(pool, repairSpeed(it)) / running;
      else if (gap.kind === 'missed' && isAway(pool, gap))
        Object.assign(gap, gapGrowthOf(pool, gap, volume, writes));
      else gap.rate = 0;
  }
};

export const endsAt = ({ leftMB, rate }: VolumeGap, now: SimMs): SimMs =>
  rate < 0 ? now + Math.max(1, Math.ceil((leftMB - NOTHING_MB / 2) / -rate)) : Infinity;
