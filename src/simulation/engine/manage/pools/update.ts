/**
 * The rule of Storage Spaces Direct. Actions and faults only change servers and drives; this rule then recomputes gaps,
 * quorum, volumes and repairs. It can run at any time, and a healthy pool has no queue entry.
 */
import type { ArrayId } from '../../../domain/ids.ts';
import { drivesInUse, largestNewVolumeMB } from '../../../domain/pools/layouts.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { updatePoolSpace } from '../../hardware/pool-space.ts';
import { poolsIn, volumesIn } from '../../hardware/pools.ts';
import type { Ctx, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import type { PoolUpdateContext } from './update-context.ts';
import { updateGaps, retiredAt } from './gaps.ts';
import { endsAt, repairSpeed, updateRepairs, settleGaps } from './repairs.ts';
import { updateServers } from './servers.ts';
import { updatePoolVolumes } from './volumes.ts';
import { healthyAt, spareServersOf } from '../../../domain/pools/copies.ts';

/** Schedules the next change that no event triggers: a repair ends, or a silent drive is retired. */
const awaitChange = ({ ctx, array, pool, cause }: PoolUpdateContext): void => {
  const { now } = ctx.world;
  const silent = pool.servers.flatMap(({ out }) => out.filter(({ isRetired }) => !isRetired));
  const at = Math.min(...silent.map(retiredAt), ...pool.gaps.map((gap) => endsAt(gap, now)));
  if (at === pool.nextAt) return;
  pool.nextAt = at === Infinity ? null : at;
  if (pool.nextAt !== null) ctx.after(at - now, 'pools.goOn', { array }, { class: PRIORITY.quorum, cause });
};

const updatePool = (ctx: Ctx, array: ArrayId): void => {
  const record = ctx.edit('arrays', array);
  const it: PoolUpdateContext = { ctx, array, pool: record.pool!, cause: ctx.cause };
  settleGaps(it);
  updateServers(it);
  updateGaps(it);
  updatePoolSpace(ctx, array, it.cause);
  updatePoolVolumes(it);
  updateRepairs(it);
  awaitChange(it);
  const living = volumesIn(ctx.world, array).flatMap(({ id, inPool }) =>
    inPool!.state === 'lost' ? [] : { id, ...inPool! },
  );
  // Once all volumes are lost, there is nothing left to protect.
  it.pool.spare = living.length === 0 && record.luns.length > 0 ? 0 : spareServersOf(it.pool, living);
  it.pool.healthyAt = healthyAt(it.pool, repairSpeed(it));
  record.disks = sumOf(it.pool.servers, drivesInUse);
  record.capacityMB = largestNewVolumeMB({ ...it.pool, fillMB: 0 }, []);
};

export const updatePools: Rule = (ctx) => {
  for (const { id } of poolsIn(ctx.world)) updatePool(ctx, id);
};

/** Rule: the scheduled change is due, unless it was rescheduled meanwhile. */
export const continuePool: Rule<'array'> = (ctx, ids) => {
  if (ctx.world.arrays[ids.array].pool!.nextAt === ctx.world.now) updatePool(ctx, ids.array);
};
