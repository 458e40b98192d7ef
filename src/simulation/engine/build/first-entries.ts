import type { Ids } from '../../domain/ids.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { push } from '../kernel/queue.ts';
import type { World } from '../kernel/world.ts';

/** Queues a rule of a virtual machine while the datacenter is built, when no rule runs that could. */
export const queueAtBuild = (world: World, at: number, rule: string, ids: Ids): void => {
  const seq = world.nextSeq;
  world.nextSeq += 1;
  push(world.queue, { at, class: PRIORITY.vm, node: 0, group: 0, seq, rule, ids, cause: 0, owner: null });
};
