/** Schedules the first load balancing run of a cluster that starts with uneven memory use (R-1390). */
import { clusterRolesOf } from '../../../domain/roles/settings.ts';
import { MINUTE } from '../../../domain/units.ts';
import { can } from '../../../domain/versions/versions.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { push } from '../../kernel/queue.ts';
import type { World } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';

export const BALANCE_EVERY_MS = 30 * MINUTE;

type Cluster = ReadWorld['clusters'][string];

export const balancesRegularly = (cluster: Cluster): boolean =>
  can(cluster.os, 'loadBalancing') && clusterRolesOf(cluster).balancing === 'always';

/** Returns the load above which a node gives up virtual machines, as a share. `loads` are those of all nodes. */
export const loadLimit = (cluster: Cluster, loads: readonly number[]): number => {
  const { balancingLevel } = clusterRolesOf(cluster);
  if (balancingLevel !== 'high') return balancingLevel === 'low' ? 0.8 : 0.7;
  return loads.reduce((sum, load) => sum + load, 0) / loads.length + 0.05;
};

export const awaitBalancing = (world: World): void => {
  for (const cluster of Object.values(world.clusters).filter(balancesRegularly)) {
    const loads = cluster.nodes
      .map((node) => world.hosts[world.nodes[node].host])
      .filter(({ power }) => power.kind === 'on')
      .map(({ id, ramMB }) => 1 - freeMemoryMB({ world }, id) / ramMB);
    if (Math.max(...loads) <= loadLimit(cluster, loads)) continue;
    cluster.roleChecks = { balance: BALANCE_EVERY_MS };
    const due = {
      at: BALANCE_EVERY_MS,
      class: PRIORITY.action,
      node: 0,
      group: 0,
      cause: 0,
      owner: null,
    } as const;
    push(world.queue, { ...due, seq: world.nextSeq, rule: 'roles.balance', ids: { cluster: cluster.id } });
    world.nextSeq += 1;
  }
};
