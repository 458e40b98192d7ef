/** DNS registration of cluster names: when they come Online, and again once a day. */
import type { CauseId, ResourceId } from '../../../domain/ids.ts';
import { HOUR } from '../../../domain/units.ts';
import { answers } from '../../hardware/directory.ts';
import type { Ctx, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { isActiveNode } from './resource.ts';

const DAY = 24 * HOUR;

/** Schedules the next daily refresh, which is simulated only while no DNS server responds. */
const awaitRefresh = (ctx: Ctx, id: ResourceId, cause: CauseId): void => {
  const { since, group } = ctx.world.resources[id];
  const { now } = ctx.world;
  const days = Math.floor((now - since) / DAY) + 1;
  ctx.after(
    since + days * DAY - now,
    'cluster.refreshName',
    { resource: id, group },
    { class: PRIORITY.resource, owner: { kind: 'resources', id }, cause },
  );
};

/** Registers a name that has come Online. Without DNS it stays Online but cannot be resolved (event 1196). */
export const registerName = (ctx: Ctx, id: ResourceId, cause: CauseId): void => {
  if (answers(ctx.world, 'dns')) return;
  const eventId = ctx.emit('nameNotRegistered', { resource: id }, { cause });
  awaitRefresh(ctx, id, eventId);
};

/** Rule: a DNS server has stopped. Registered names notice at their next refresh. */
export const watchNames: Rule = (ctx) => {
  if (answers(ctx.world, 'dns')) return;
  for (const id in ctx.world.clusters)
    for (const name of ctx.world.groups[ctx.world.clusters[id].coreGroup].resources) {
      const { type, state, timer } = ctx.world.resources[name];
      if (type === 'Network Name' && state === 'Online' && timer === null) awaitRefresh(ctx, name, ctx.cause);
    }
};

/** Rule: the daily refresh of a name, which fails without DNS (event 1119). */
export const refreshName: Rule<'resource'> = (ctx, ids) => {
  const id = ids.resource;
  const { state, group } = ctx.world.resources[id];
  if (state !== 'Online' || !isActiveNode(ctx.world, ctx.world.groups[group].owner)) return;
  if (answers(ctx.world, 'dns')) return;
  awaitRefresh(ctx, id, ctx.emit('nameNotRefreshed', { resource: id }));
};
