/**
 * Computes how many more node failures a cluster's memory tolerates, for the console's reserve and for cluster
 * validation. The VMs of lost nodes are placed largest first, each where most memory is free. The real cluster may find
 * a better placement, so a "no" can be too cautious.
 *
 * Like Virtual Machine Manager, this counts stopped VMs too, since they may be started while a node is lost. (VMM
 * assumes worse cases, and so can call a cluster over-committed that has room; a VM named here has none.)
 */
import type { ClusterId, HostId, NodeId, VmId } from '../ids.ts';

export type LoadVm = { id: VmId; name: string; mb: number; may: NodeId[] | null };
export type LoadNode = {
  id: NodeId;
  host: HostId;
  name: string;
  freeMB: number;
  /** Up and not paused. */
  receives: boolean;
  vms: LoadVm[];
};
/** The nodes of a cluster, each with the VMs that must move if it is lost. */
export type ClusterLoad = {
  id: ClusterId;
  nodes: LoadNode[];
  /** VMs that are off or saved. They need memory whichever nodes fail. */
  stopped: LoadVm[];
};

export type Reserve = {
  /** Any set of this many nodes may fail at once. */
  survives: number;
  /**
   * The worst case: the nodes that must not fail together (none if memory is already short), and the VMs left without
   * memory.
   */
  breaks: { nodes: string[]; vms: string[] } | null;
};

export type MemoryReserve = Reserve & {
  /** The names of the nodes that are Up. */
  up: string[];
  /** The free memory of the Up nodes that are not paused. */
  freeMB: number;
  /** The cluster tolerates fewer node failures than its reserve requires. */
  isOverCommitted: boolean;
};

/** `lost`: the names of the nodes without which memory is short; none if it is short already. */
export type OverCommitted = { cluster: ClusterId; lost: string[] };

/** Larger losses are not tried: 16 nodes have 1,820 ways to lose four. */
export const MAX_LOST_NODES = 3;

/** Larger clusters have too many ways to lose several nodes: 64 nodes have 41,664 ways to lose three. */
const maxTriedLosses = (nodes: number): number => (nodes <= 16 ? MAX_LOST_NODES : nodes <= 32 ? 2 : 1);

/** Returns the VMs that find no memory when the `lost` nodes are gone. */
const unplacedVms = ({ nodes, stopped }: ClusterLoad, lost: readonly LoadNode[]): LoadVm[] => {
  const left = nodes
    .filter((node) => node.receives && !lost.includes(node))
    .map(({ id, freeMB }) => ({ id, freeMB }));
  return [...stopped, ...lost.flatMap(({ vms }) => vms)]
    .toSorted((a, b) => b.mb - a.mb)
    .filter(({ mb, may }) => {
      const best = left
        .filter(({ id, freeMB }) => freeMB >= mb && (may === null || may.includes(id)))
        .reduce<(typeof left)[number] | null>((a, b) => (a && a.freeMB >= b.freeMB ? a : b), null);
      if (best) best.freeMB -= mb;
      return best === null;
    });
};

const combinations = <T>(items: readonly T[], count: number): T[][] =>
  count === 0
    ? [[]]
    : items.flatMap((item, i) => combinations(items.slice(i + 1), count - 1).map((rest) => [item, ...rest]));

/** `wanted`: the largest number of simultaneous node failures to try. */
export const reserveOf = (load: ClusterLoad, wanted = MAX_LOST_NODES): Reserve => {
  const { nodes } = load;
  const maxLost = Math.min(wanted, nodes.length - 1, maxTriedLosses(nodes.length));
  for (let count = 0; count <= maxLost; count += 1) {
    const { lost, vms } = combinations(nodes, count)
      .map((some) => ({ lost: some, vms: unplacedVms(load, some) }))
      .reduce((worst, one) => (one.vms.length > worst.vms.length ? one : worst));
    if (vms.length > 0)
      return {
        survives: Math.max(0, count - 1),
        breaks: { nodes: lost.map(({ name }) => name), vms: vms.map(({ name }) => name) },
      };
  }
  return { survives: Math.max(0, maxLost), breaks: null };
};
