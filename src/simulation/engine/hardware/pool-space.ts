/** R-1514: a pool warns once each time that its allocated space crosses the threshold. */
import type { ArrayId, CauseId } from '../../domain/ids.ts';
import { ALERT_PERCENT, isOverThreshold } from '../../domain/pools/layouts.ts';
import type { Ctx } from '../kernel/context.ts';
import { volumesIn } from './pools.ts';

export const updatePoolSpace = (ctx: Ctx, array: ArrayId, cause: CauseId): void => {
  const pool = ctx.edit('arrays', array).pool!;
  const isOver = isOverThreshold(pool, volumesIn(ctx.world, array));
  if (isOver === (pool.isOverThreshold ?? false)) return;
  pool.isOverThreshold = isOver;
  if (isOver) ctx.emit('poolOverThreshold', { array }, { data: { percent: ALERT_PERCENT }, cause });
};
