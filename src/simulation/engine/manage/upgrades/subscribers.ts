/** The subscriber for mixed mode. A cluster whose nodes all run its own version gets no queue entry. */
import type { Ids } from '../../../domain/ids.ts';
import { newerNodesOf } from '../../hardware/version.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import type { World } from '../../kernel/world.ts';

export const mixedMode = {
  rule: 'vmm.updateMixedMode',
  class: PRIORITY.action,
  when: (world: World, ids: Ids): boolean => {
    const cluster = ids.cluster ?? world.nodes[ids.node!]!.cluster;
    return world.clusters[cluster]!.mixedSince !== undefined || newerNodesOf(world, cluster).length > 0;
  },
} as const;
