/** Schedules the failback window of each group that does not start on its best preferred owner. */
import { timeOfDay, untilNextOpening } from '../../domain/clusters/failback.ts';
import { betterOwners } from '../cluster/groups/failback-window.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { push } from '../kernel/queue.ts';
import { numberOf, type World } from '../kernel/world.ts';
import { PRIORITY } from '../kernel/priority.ts';

export const awaitWindows = (world: World): void => {
  for (const group of Object.values(world.groups)) {
    const { id, autoFailback, failbackWindow } = group;
    if (!autoFailback || failbackWindow === null) continue;
    if (betterOwners(world as ReadWorld, id).length === 0) continue;
    const at = untilNextOpening(failbackWindow, timeOfDay(world.datacenter.startsAt));
    group.failbackAt = at;
    push(world.queue, {
      at,
      class: PRIORITY.group,
      node: 0,
      group: numberOf(id),
      seq: world.nextSeq,
      rule: 'cluster.failbackOpens',
      ids: { group: id },
      cause: 0,
      owner: null,
    });
    world.nextSeq += 1;
  }
};
