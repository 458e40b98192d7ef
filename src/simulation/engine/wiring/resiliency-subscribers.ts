/** The subscribers that run the rules of `resiliency-rules.ts` when a cluster's membership changes. */
import type { Ids } from '../../domain/ids.ts';
import { can } from '../../domain/versions/versions.ts';
import type { World } from '../kernel/world.ts';
import { PRIORITY } from '../kernel/priority.ts';

export const balances = {
  rule: 'cluster.balanceSoon',
  class: PRIORITY.action,
  when: ({ clusters, nodes }: World, { cluster, node }: Ids) => {
    const { os, volumes } = clusters[cluster ?? nodes[node!]!.cluster]!;
    return volumes.length > 1 && can(os, 'balancedVolumes');
  },
} as const;

export const comesBack = [
  {
    rule: 'cluster.isolatedReturns',
    class: PRIORITY.heartbeat,
    when: ({ nodes }: World, { node }: Ids) => Boolean(nodes[node!]!.isolation),
  },
  {
    rule: 'vmm.quarantinedJoins',
    class: PRIORITY.action,
    when: ({ nodes }: World, { node }: Ids) => Boolean(nodes[node!]!.quarantine),
  },
  balances,
] as const;
