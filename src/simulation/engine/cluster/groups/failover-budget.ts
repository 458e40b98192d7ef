/** How often a group may fail over within its period, and the events for reaching that limit. */
import { maxFailovers } from '../../../domain/clusters/failover-threshold.ts';
import type { CauseId, SimEventId, GroupId, NodeId, ResourceId } from '../../../domain/ids.ts';
import { MINUTE, SECOND, type SimMs } from '../../../domain/units.ts';
import type { Ctx } from '../../kernel/context.ts';
import { beginOffline } from './group.ts';

/** Whether a group has reached its failover limit. Only moves caused by a failed resource count. */
export const budgetIsSpent = (ctx: Ctx, id: GroupId): boolean => {
  const group = ctx.edit('groups', id);
  group.failoverTimes = group.failoverTimes.filter((at) => at > ctx.world.now - group.failoverPeriodMs);
  return group.failoverTimes.length >= maxFailovers(group, ctx.world.clusters[group.cluster]);
};

const latest = <T>(all: readonly T[], count: number): T[] => all.slice(Math.max(0, all.length - count));

/** Drops a group's oldest failovers, so that their count does not exceed a lowered limit. */
export const trimToBudget = (ctx: Ctx, id: GroupId): void => {
  const { failoverTimes, cluster } = ctx.world.groups[id];
  const maxCount = maxFailovers(ctx.world.groups[id], ctx.world.clusters[cluster]);
  if (failoverTimes.length > maxCount) ctx.edit('groups', id).failoverTimes = latest(failoverTimes, maxCount);
};

/** Drops a resource's oldest restarts, so that their count does not exceed a lowered threshold. */
export const trimToThreshold = (ctx: Ctx, id: ResourceId): void => {
  const resource = ctx.edit('resources', id);
  resource.restartTimes = latest(resource.restartTimes, resource.policies?.restartThreshold ?? 1);
};

/** Counts a failover, and begins to take the group offline for its move to `target`. */
export const failOverTo = (ctx: Ctx, id: GroupId, target: NodeId, cause: CauseId): void => {
  const group = ctx.edit('groups', id);
  group.failoverTimes.push(ctx.world.now);
  group.retryAt = null;
  const eventId = ctx.emit(
    'groupFailingOver',
    { group: id, node: target },
    { data: { from: ctx.world.nodes[group.owner!].name }, cause },
  );
  beginOffline(ctx, id, target, 'resourceFailure', eventId);
};

/** Returns the clause about the next retry, for the event text of a Failed group or resource. */
export const nextTry = (ms: SimMs | null): string =>
  ms === null ? 'the cluster does not try again automatically' : `next attempt in ${periodText(ms)}`;

export const periodText = (ms: SimMs): string =>
  ms % MINUTE === 0 ? `${ms / MINUTE} min` : `${Math.round(ms / SECOND)} s`;

/** Emits events 1205 and 1254: the group stays Failed on its owner until it is retried. */
export const emitGivenUp = (
  ctx: Ctx,
  id: GroupId,
  reason: string,
  retryMs: SimMs | null,
  cause: CauseId,
): SimEventId => {
  const node = ctx.world.groups[id].owner ?? undefined;
  const partial = ctx.emit('groupPartial', { group: id, node }, { cause });
  return ctx.emit(
    'groupFailed',
    { group: id, node },
    { data: { reason, next: nextTry(retryMs) }, cause: partial },
  );
};
