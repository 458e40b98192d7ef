/** The memory that a cluster has for a failover, by the estimate in `domain/clusters/reserve.ts`. */
import type { ClusterId, HostId, NodeId, VmId } from '../../domain/ids.ts';
import { vmMemoryMB } from '../../domain/hosts/memory.ts';
import {
  MAX_LOST_NODES,
  reserveOf,
  type ClusterLoad,
  type LoadNode,
  type LoadVm,
  type MemoryReserve,
  type OverCommitted,
} from '../../domain/clusters/reserve.ts';
import { isActive, isNeverStarted } from '../../domain/machines/vm-status.ts';
import { isApart } from '../../domain/sites/reach.ts';
import { freeMemoryMB } from '../hardware/free-memory.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { allOf, allWhere } from '../kernel/small-tables.ts';
import { mayRunOn } from '../cluster/groups/failover-policy.ts';

const loadOf = (world: ReadWorld, id: VmId): LoadVm[] => {
  const { name, ramMB, resource, group } = world.vms[id];
  // A virtual machine that is not clustered never starts on another node.
  if (resource === null) return [];
  const { nodes, mixedSince } = world.clusters[world.groups[group!].cluster];
  // In mixed mode, some nodes may not run its configuration version.
  const may =
    mixedSince === undefined
      ? world.resources[resource].possibleOwners
      : nodes.filter((node) => mayRunOn(world, world.resources[resource], node));
  return [{ id, name, mb: vmMemoryMB(ramMB), may: may === null ? null : [...may] }];
};

/**
 * Whether a node runs with forced quorum alongside the nodes that have quorum. Such a node gets none of their groups
 * (F-40).
 */
export const standsBeside = (world: ReadWorld, id: ClusterId, node: NodeId): boolean => {
  const { forced, component } = world.clusters[id];
  return forced !== null && forced !== component && world.components[forced].members.includes(node);
};

export const clusterLoad = (world: ReadWorld, id: ClusterId): ClusterLoad => ({
  id,
  nodes: world.clusters[id].nodes
    .filter((node) => !standsBeside(world, id, node))
    .map((node) => world.nodes[node])
    .filter(({ phase, host }) => phase.kind === 'active' && world.hosts[host].power.kind === 'on')
    .map(({ id: node, host, name, paused }) => ({
      id: node,
      host,
      name,
      freeMB: freeMemoryMB({ world }, host),
      receives: !paused,
      vms: world.hosts[host].vms.flatMap((vm) => loadOf(world, vm)),
    })),
  stopped: allWhere(
    world.vms,
    ({ phase, group }) => !isActive(phase) && group !== null && world.groups[group].cluster === id,
  ).flatMap((vm) => loadOf(world, vm.id)),
});

/**
 * Computes how many node losses a cluster has memory for. The host `paused` is treated as accepting no virtual
 * machines.
 */
export const memoryReserve = (world: ReadWorld, id: ClusterId, paused?: HostId): MemoryReserve => {
  const load = clusterLoad(world, id);
  const nodes = load.nodes.map((node) => (node.host === paused ? { ...node, receives: false } : node));
  const wanted = world.clusters[id].reserveNodes;
  // The reserve must hold within each site. A larger loss may be that of a whole site, which fails over to the other.
  const near = reserveOf({ ...load, nodes: withinSites(world, nodes) }, Math.min(wanted, MAX_LOST_NODES));
  const { survives, breaks } = near.breaks ? near : reserveOf({ ...load, nodes });
  return {
    survives,
    breaks,
    // If no loss broke the reserve, larger losses were not tried. The cluster is then overcommitted only if no node
    // would be left.
    isOverCommitted: breaks ? breaks.nodes.length <= wanted : wanted > 0 && wanted >= nodes.length,
    up: nodes.map(({ name }) => name),
    freeMB: nodes.reduce((sum, { receives, freeMB }) => sum + (receives ? freeMB : 0), 0),
  };
};

/**
 * Limits each virtual machine to the nodes of its site, since it cannot restart in another. A site with one node is
 * left unchanged, because memory is not the problem there.
 */
const withinSites = ({ hosts }: ReadWorld, nodes: readonly LoadNode[]): LoadNode[] =>
  nodes.map((node) => {
    const near = nodes.flatMap(({ id, host }) => (isApart(hosts[host], hosts[node.host]) ? [] : id));
    if (near.length === 1 || near.length === nodes.length) return node;
    return {
      ...node,
      vms: node.vms.map((vm) => ({ ...vm, may: near.filter((id) => vm.may?.includes(id) ?? true) })),
    };
  });

/** Returns the clusters that have all nodes up, but lack the memory to lose as many nodes as they keep in reserve. */
export const overCommittedIn = (world: ReadWorld, clusters = allOf(world.clusters)): OverCommitted[] =>
  clusters.flatMap(({ id, nodes, reserveNodes }) => {
    // A node that is down or paused is a separate problem, and is what the reserve is meant for.
    if (nodes.some((node) => world.nodes[node].phase.kind !== 'active' || world.nodes[node].paused))
      return [];
    const load = clusterLoad(world, id);
    // The cluster details also count virtual machines that are never started, but a failure does not start those.
    const stopped = load.stopped.filter((vm) => !isNeverStarted(world.vms[vm.id]));
    const within = { id, nodes: withinSites(world, load.nodes), stopped };
    const { breaks } = reserveOf(within, Math.min(reserveNodes, MAX_LOST_NODES));
    return breaks ? { cluster: id, lost: breaks.nodes } : [];
  });
