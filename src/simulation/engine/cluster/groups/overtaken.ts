/** Planned downtime that a failure prolongs (R-1683). */
import type { SimEventId, GroupId } from '../../../domain/ids.ts';
import type { Ctx } from '../../kernel/context.ts';
import { chainOf } from '../../kernel/history.ts';
import { unplan } from '../../kernel/outages.ts';
import type { World } from '../../kernel/world.ts';
import { vmsOf } from '../resources/resource.ts';

/**
 * Marks the planned outages of a group's virtual machines as unplanned, if a fault or a loss of quorum led to
 * `eventId`, the event that left the group without a node. Only machines that should be running count.
 */
export const overtake = (ctx: Ctx, group: GroupId, eventId: SimEventId): void => {
  const world = ctx.world as World;
  for (const id of vmsOf(world, group)) {
    const { outage, resource } = world.vms[id];
    if (!outage?.planned || !world.resources[resource!].wanted) continue;
    if (chainOf(world.history, eventId).some(({ kind }) => kind === 'faultInjected' || kind === 'quorumLost'))
      unplan(world, ctx.edit('vms', id), eventId);
  }
};
