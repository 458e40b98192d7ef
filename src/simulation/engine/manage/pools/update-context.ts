/** The context that the steps of `update.ts` share. */
import type { SimEventName } from '../../../domain/events.ts';
import type { ArrayId, CauseId, Ids } from '../../../domain/ids.ts';
import type { Pool } from '../../../domain/pools/pool.ts';
import type { Ctx } from '../../kernel/context.ts';

/** `pool` is mutable. `cause` is the latest change of a server or drive, and becomes the cause of volume changes. */
export type PoolUpdateContext = { ctx: Ctx; array: ArrayId; pool: Pool; cause: CauseId };

export const emitPoolEvent = (
  { ctx, array, cause }: PoolUpdateContext,
  eventName: SimEventName,
  ids: Ids,
  data?: Record<string, string | number>,
): CauseId => ctx.emit(eventName, { ...ids, array }, { cause, ...(data && { data }) });
