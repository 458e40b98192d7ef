/** Finds the clusters that an action cannot affect. A forecast skips their queue entries to save time. */
import type { ClusterId, Ids } from '../../../domain/ids.ts';
import { firstAt } from '../../kernel/queue.ts';
import type { QueueEntry, World } from '../../kernel/world.ts';

/** Returns, for each array, the clusters that have LUNs on it. Null represents a LUN outside every cluster. */
const sharing = (world: World): Set<ClusterId | null>[] => {
  const byArray = new Map<string, Set<ClusterId | null>>();
  for (const key in world.luns) {
    const { array, cluster } = world.luns[key];
    const clusters = byArray.get(array);
    if (clusters === undefined) byArray.set(array, new Set([cluster]));
    else clusters.add(cluster);
  }
  return [...byArray.values()];
};

/** Returns the two ends of each replication, between which a failover may be moving a virtual machine. */
const replicating = (world: World): Set<ClusterId | null>[] =>
  world.nextId.replica === undefined
    ? []
    : Object.values(world.vms).flatMap(({ replica, lastHost }) =>
        replica ? [new Set([world.hosts[lastHost].cluster, replica.cluster])] : [],
      );

/** Returns the two ends of each running move of a virtual machine with its files. */
const moving = ({ vms, hosts }: World): Set<ClusterId | null>[] =>
  Object.values(vms).flatMap(({ move }) =>
    move ? [new Set([move.from, move.to].map((host) => hosts[host]?.cluster ?? null))] : [],
  );

/** Returns these clusters plus all that share an array, a replica or a move with them, directly or transitively. */
const together = (world: World, clusters: readonly (ClusterId | null)[]): Set<ClusterId | null> => {
  const found = new Set(clusters);
  const links = [...sharing(world), ...replicating(world), ...moving(world)];
  for (let before = -1; before < found.size;) {
    before = found.size;
    for (const some of links)
      if ([...some].some((id) => found.has(id)))
        // Spare LUNs on two arrays do not connect the clusters of those arrays.
        for (const id of some) if (id !== null) found.add(id);
  }
  return found;
};

/**
 * Returns the cluster of a queue entry, or null if it has none or it is unknown. An entry may outlive its object, such
 * as an evicted node.
 */
const clusterOf = (world: World, { cluster, group, vm, host, node }: Ids): ClusterId | null => {
  if (cluster !== undefined) return cluster;
  const of = group ?? (vm === undefined ? null : (world.vms[vm]?.group ?? null));
  if (of !== null) return world.groups[of]?.cluster ?? null;
  const on = host ?? (node === undefined ? null : (world.nodes[node]?.host ?? null));
  return on === null ? null : (world.hosts[on]?.cluster ?? null);
};

/**
 * Returns a filter for the queue entries of these clusters and of all that share storage, replicas or moves with them.
 * Null means that no filter is needed.
 */
export const concerning = (
  world: World,
  clusters: readonly (ClusterId | null)[],
): ((due: Pick<QueueEntry, 'ids'>) => boolean) | null => {
  if (firstAt(world.queue) === null) return null;
  const concerned = together(world, clusters);
  if (Object.keys(world.clusters).every((id) => concerned.has(id as ClusterId))) return null;
  return ({ ids }) => {
    const cluster = clusterOf(world, ids);
    return cluster === null || concerned.has(cluster);
  };
};
