/**
 * Removes named objects, so that nothing pending or active refers to them. Their names are kept, within a limit, for
 * events, outages and jobs to show.
 */
import type { CauseId, ClusterId } from '../../domain/ids.ts';
import type { EntityOf, IdOf, Kind } from '../../domain/records.ts';
import type { Ctx } from './context.ts';
import { eventOf } from './history.ts';
import { allOf } from './small-tables.ts';
import type { World } from './world.ts';

type NamedKind = { [K in Kind]: EntityOf<K> extends { name: string } ? K : never }[Kind];

/**
 * Ends the faults on an object. Each event copies the data of the injection event, because the fault catalog may not be
 * loaded.
 */
const endFaultsOn = (ctx: Ctx, id: string, cause: CauseId): void => {
  for (const { id: active, fault, because } of allOf(ctx.world.faults)) {
    if (!Object.values<unknown>(fault).flat().includes(id)) continue;
    const injected = eventOf(ctx.world.history, because);
    ctx.remove('faults', active);
    if (injected) ctx.emit('faultHealed', injected.ids, { data: injected.data, cause });
  }
};

/**
 * Removes an object for good. Call it last: any event emitted about the object afterward must have no subscribers. The
 * caller must clean up other records that point to it, and the effects of its faults on them.
 */
export const erase = <K extends NamedKind>(
  ctx: Ctx,
  kind: K,
  id: IdOf<K>,
  { cause, cluster }: { cause: CauseId; cluster?: ClusterId },
): void => {
  const { name } = ctx.world[kind][id] as { name: string };
  endFaultsOn(ctx, id, cause);
  ctx.discard(id);
  (ctx.world as World).removed[id] = { name, ...(cluster && { cluster }) };
  ctx.remove(kind, id);
};
