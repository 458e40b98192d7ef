/** The memory that each node has left for a failover, which the cluster weighs from 2012 R2 on (R-1681). */
import { guaranteedMB, vmMemoryMB } from '../../../domain/hosts/memory.ts';
import type { ClusterId, GroupId, NodeId } from '../../../domain/ids.ts';
import { vmHost } from '../../../domain/machines/vm-status.ts';
import { can } from '../../../domain/versions/versions.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { editListenersOf } from '../../kernel/edit-listeners.ts';
import { readOne } from '../../kernel/small-tables.ts';
import { headedFor } from './affinity.ts';
import { resourcesOf } from '../resources/resource.ts';

/** MiB by node. */
export type FreeMemoryByNode = Map<NodeId, number>;

/** Returns the additional memory that a group's virtual machines need to run on a node. */
const neededMB = (world: ReadWorld, group: GroupId, node: NodeId): number => {
  let sum = 0;
  for (const { type, wanted, vm } of resourcesOf(world, world.groups[group]))
    if (type === 'Virtual Machine' && wanted && vmHost(world.vms[vm!].phase) !== world.nodes[node].host)
      sum += vmMemoryMB(guaranteedMB(world.vms[vm!]));
  return sum;
};

/** Subtracts the memory of an incoming group from a node's free memory. */
export const takeFreeMemory = (
  world: ReadWorld,
  freeMemory: FreeMemoryByNode,
  group: GroupId,
  node: NodeId,
): void => {
  freeMemory.set(node, freeMemory.get(node)! - neededMB(world, group, node));
};

/**
 * The memory of a cluster's incoming groups. `edited` has the groups to count again, each with the number of the last
 * `turns` that edited it.
 */
type Incoming = {
  version: string;
  byGroup: Map<GroupId, [NodeId, number]>;
  byNode: Map<NodeId, number>;
  edited: Map<GroupId, number>;
};
type IncomingCache = { turns: number; clusters: Map<ClusterId, Incoming> };
const incomingCache = new WeakMap<object, IncomingCache>();

const watchEdits = (world: ReadWorld): IncomingCache => {
  const cache: IncomingCache = { turns: 0, clusters: new Map() };
  let lastTurn: number | undefined;
  editListenersOf(world).push((kind, entity: { id: string; group?: GroupId | null }, turn) => {
    if (turn !== (lastTurn ?? turn)) cache.turns += 1;
    lastTurn = turn;
    const id = kind === 'groups' ? (entity.id as GroupId) : entity.group;
    if (id) for (const { edited } of cache.clusters.values()) edited.set(id, cache.turns);
  });
  incomingCache.set(world, cache);
  return cache;
};

/**
 * Returns the memory that is on its way to each node. Only edited groups are counted again, because after the loss of an
 * array every machine tries every node: with 1,600 machines on 40 nodes, counting all each time takes 30 s.
 */
const incomingIn = (world: ReadWorld, cluster: ClusterId): ReadonlyMap<NodeId, number> => {
  const { groups } = world.clusters[cluster];
  const { turns, clusters } = incomingCache.get(world) ?? watchEdits(world);
  // Listeners are not called for added and removed groups.
  const version = `${groups.length} ${groups.at(-1)}`;
  if (clusters.get(cluster)?.version !== version) {
    const edited = new Map(groups.map((id) => [id, turns]));
    clusters.set(cluster, { version, byGroup: new Map(), byNode: new Map(), edited });
  }
  const { byGroup, byNode, edited } = clusters.get(cluster)!;
  const add = ([node, mb]: [NodeId, number], sign: number) =>
    byNode.set(node, (byNode.get(node) ?? 0) + sign * mb);
  for (const [id, turn] of edited) {
    if (turn < turns) edited.delete(id);
    if (byGroup.has(id)) add(byGroup.get(id)!, -1);
    byGroup.delete(id);
    const group = readOne(world.groups, id);
    if (group?.cluster !== cluster || group.work.kind === 'none' || group.work.kind === 'movingLive')
      continue;
    const to = headedFor(group);
    if (to !== null) add(byGroup.set(id, [to, neededMB(world, id, to)]).get(id)!, 1);
  }
  return byNode;
};

/**
 * Returns the free memory of each node, less that of its incoming groups; null for a version that ignores memory. A
 * live migration has already reserved its memory on the target.
 */
export const freeMemoryIn = (world: ReadWorld, cluster: ClusterId): FreeMemoryByNode | null => {
  const { os, nodes } = world.clusters[cluster];
  if (!can(os, 'failoverByMemory')) return null;
  const incoming = incomingIn(world, cluster);
  const freeMemory: FreeMemoryByNode = new Map();
  for (const node of nodes)
    freeMemory.set(node, freeMemoryMB({ world }, world.nodes[node].host) - (incoming.get(node) ?? 0));
  return freeMemory;
};

/** Moves the nodes that have enough memory for the group to the front, keeping their order. */
export const withCapacityFirst = (
  world: ReadWorld,
  freeMemory: FreeMemoryByNode,
  group: GroupId,
  nodes: NodeId[],
): NodeId[] => {
  const full = nodes.filter((node) => freeMemory.get(node)! < neededMB(world, group, node));
  return [...nodes.filter((node) => !full.includes(node)), ...full];
};
