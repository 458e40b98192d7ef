/** When a group may fail back to a preferred owner: immediately, or during its failback window. */
import { isWindowOpen, timeOfDay, untilNextOpening } from '../../../domain/clusters/failback.ts';
import type { CauseId, GroupId, NodeId } from '../../../domain/ids.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { isEligible } from './failover-policy.ts';

const localTime = (world: ReadWorld): number => timeOfDay(world.datacenter.startsAt) + world.now;

export const windowIsOpen = (world: ReadWorld, id: GroupId): boolean => {
  const { failbackWindow } = world.groups[id];
  return failbackWindow === null || isWindowOpen(failbackWindow, localTime(world));
};

/** Returns the eligible preferred owners that rank above the current owner, best first. */
export const betterOwners = (world: ReadWorld, id: GroupId): NodeId[] => {
  const { preferredOwners, owner } = world.groups[id];
  const rank = owner === null ? 0 : preferredOwners.indexOf(owner);
  return preferredOwners.filter((node, i) => (rank < 0 || i < rank) && isEligible(world, id, node));
};

/** Schedules the next opening of a group's failback window, if the group has a better owner to return to. */
export const awaitWindow = (ctx: Ctx, group: ReadWorld['groups'][string], cause: CauseId): void => {
  const { id, autoFailback, failbackWindow, failbackAt } = group;
  if (!autoFailback || failbackWindow === null || failbackAt !== null) return;
  if (betterOwners(ctx.world, id).length === 0) return;
  const ms = untilNextOpening(failbackWindow, localTime(ctx.world));
  ctx.edit('groups', id).failbackAt = ctx.world.now + ms;
  ctx.after(ms, 'cluster.failbackOpens', { group: id }, { class: PRIORITY.group, cause });
};
