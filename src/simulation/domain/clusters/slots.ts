/**
 * Whether VMM 2008 calls a cluster over-committed. It counts memory in slots as large as the largest highly
 * available virtual machine, so one large virtual machine can make it reject a cluster that has enough memory
 * (Microsoft KB 2463008). `reserve.ts` has the exact answer.
 */
import type { OvercommitCheck } from './overcommit.ts';

/** `vmsMB`: the memory of its highly available virtual machines, in ascending order. */
export type SlotNode = { name: string; availableMB: number; vmsMB: readonly number[] };
export type NodeSlots = { name: string; used: number; free: number };

export type SlotCount = {
  /** 0: there is no highly available virtual machine. */
  slotMB: number;
  nodes: NodeSlots[];
  free: number;
  /** The slots of the `reserve` largest nodes. The free slots must exceed this. */
  needed: number;
  isOverCommitted: boolean;
};

/** VMM's verdict on the reserve. From 2012 R2, `checks` decides `isOverCommitted`, and the slots are only counted. */
export type Slots = SlotCount & { checks: { passed: OvercommitCheck | null } | null };

export const ascending = (sizes: readonly number[]): number[] => sizes.toSorted((a, b) => a - b);

export const slotSizeOf = (nodes: readonly SlotNode[]): number =>
  Math.max(0, ...nodes.map(({ vmsMB }) => vmsMB.at(-1) ?? 0));

export const slotsOn = ({ name, availableMB, vmsMB }: SlotNode, slotMB: number): NodeSlots => {
  let used = 0;
  let leftMB = 0;
  for (const mb of vmsMB) {
    if (mb > leftMB) [used, leftMB] = [used + 1, slotMB];
    leftMB -= mb;
  }
  return { name, used, free: slotMB === 0 ? 0 : Math.max(0, Math.floor(availableMB / slotMB)) };
};

/** `reserve`: how many nodes may fail. With 0, every node may be filled. */
export const countSlots = (nodes: NodeSlots[], slotMB: number, reserve: number): SlotCount => {
  const free = nodes.reduce((sum, node) => sum + node.free, 0);
  const largest = ascending(nodes.map((node) => node.used + node.free)).toReversed();
  const needed = largest.slice(0, reserve).reduce((sum, slots) => sum + slots, 0);
  return { slotMB, nodes, free, needed, isOverCommitted: reserve > 0 && slotMB > 0 && free <= needed };
};
