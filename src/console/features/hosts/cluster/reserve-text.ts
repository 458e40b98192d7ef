/** Texts about the memory reserve of a cluster: how many nodes it can lose. */
import { listed } from '../../../../simulation/domain/text/listed.ts';
import type { MemoryReserve } from '../../../../simulation/domain/clusters/reserve.ts';
import type { Slots } from '../../../../simulation/domain/clusters/slots.ts';
import { formatMB, formatQuantity } from '../../../../lib/format/format.ts';

/** The estimate never tries the loss of more than three nodes. */
const COUNTS = ['no node', 'one node', 'two nodes', 'three nodes'];
const nodes = (count: number) => COUNTS[count] ?? formatQuantity(count, 'node');

export const reserveText = ({ survives, breaks, up: names }: MemoryReserve): string => {
  const up = names.length;
  if (up === 0) return 'No node is Up, so no virtual machine can start.';
  if (up === 1) return `${names[0]} is the only node that is Up, so nothing can fail over.`;
  if (breaks === null)
    return survives === up - 1
      ? 'There is enough memory to tolerate the loss of all nodes but one.'
      : `There is enough memory to tolerate the loss of any ${nodes(survives)} at once, and perhaps more.`;
  const { length: lost } = breaks.nodes;
  if (lost === 0) return `There is not enough memory even now: ${listed(breaks.vms)} could not start.`;
  const together = `If ${listed(breaks.nodes)} ${lost > 1 ? 'are lost at the same time' : 'is lost'}, there is not enough memory for all virtual machines.`;
  return survives === 0
    ? `There is not enough memory to tolerate the loss of a node. ${together}`
    : `There is enough memory to tolerate the loss of any ${nodes(survives)}. ${together}`;
};

/** `wanted` is the configured cluster reserve, in nodes. */
export const reserveStateText = ({ survives, isOverCommitted }: MemoryReserve, wanted: number): string => {
  if (isOverCommitted) return 'Over-committed';
  return survives >= wanted ? 'OK' : `OK for at least ${nodes(survives)}`;
};

export const slotsText = (
  { slotMB, free, needed, isOverCommitted, checks }: Slots,
  wanted: number,
): string => {
  if (slotMB === 0) return 'OK: there is no highly available virtual machine.';
  if (wanted === 0) return 'OK: without a reserve, every node may be filled.';
  if (checks !== null) {
    const claim = `the memory is enough after ${formatQuantity(wanted, 'node failure')}`;
    return checks.passed === null
      ? `Over-committed: none of its four checks proves that ${claim}.`
      : `OK: its ${checks.passed} check proves that ${claim}.`;
  }
  const has = `${formatQuantity(free, 'free slot')} of ${formatMB(slotMB)}`;
  return `${isOverCommitted ? 'Over-committed' : 'OK'}: ${has}; the reserve needs more than ${needed}.`;
};

/** Explains the estimate to a first-time user. */
export const RESERVE_MEANING =
  'When a node is lost, each of its virtual machines must fit into the free memory of one other node that is Up and not paused. Like Virtual Machine Manager, this estimate also keeps room for highly available virtual machines that are off or saved, because they may be started at any time. A cluster can therefore be over-committed although much of its memory is free. The estimate places the largest virtual machines first, each on the node with the most free memory; a different order might need less memory. From 2012 R2, the cluster also chooses a node by its free memory, but in the order of priority. Earlier versions ignore memory, and try the next node if a virtual machine cannot start. VMM is more careful, and can call a cluster over-committed that has enough memory: to 2008 R2 it counts slots as large as the largest virtual machine, and later it assumes the worst order. Its verdict decides the stars for new virtual machines.';
