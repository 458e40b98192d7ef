/** Schedules the first sample of each cluster whose PRO tips are implemented automatically. */
import { SAMPLE_EVERY_MS } from '../../domain/load/pro.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { push } from '../kernel/queue.ts';
import type { World } from '../kernel/world.ts';

export const awaitTips = (world: World): void => {
  for (const cluster of Object.values(world.clusters)) {
    if (cluster.proAutomation === 'off') continue;
    cluster.proIsWatching = true;
    const due = {
      at: SAMPLE_EVERY_MS,
      class: PRIORITY.action,
      node: 0,
      group: 0,
      cause: 0,
      owner: null,
    } as const;
    push(world.queue, { ...due, seq: world.nextSeq, rule: 'vmm.tipsChecked', ids: { cluster: cluster.id } });
    world.nextSeq += 1;
  }
};
