/** The nodes of a cluster as `domain/clusters/slots.ts` counts them. */
import type { ClusterId } from '../../../domain/ids.ts';
import { vmMemoryMB } from '../../../domain/hosts/memory.ts';
import {
  ascending,
  countSlots,
  slotSizeOf,
  slotsOn,
  type SlotNode,
  type Slots,
} from '../../../domain/clusters/slots.ts';
import { vmHost } from '../../../domain/machines/vm-status.ts';
import { isActiveNode, vmsOf } from '../../cluster/resource.ts';
import { freeMemoryMB } from '../../hyperv/memory.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { reservesOf } from './score.ts';

/** A virtual machine that is off or saved counts on its last host or, if that is down, on the one with the most memory. */
export const slotNodesOf = (world: ReadWorld, id: ClusterId): SlotNode[] => {
  const { nodes, groups } = world.clusters[id];
  const active = nodes
    .filter((node) => isActiveNode(world, node))
    .map((node) => {
      const { host, name, paused } = world.nodes[node];
      const availableMB = freeMemoryMB({ world }, host) - reservesOf(world, host).memoryMB;
      return { host, name, availableMB: paused ? 0 : availableMB, vmsMB: [] as number[] };
    });
  if (active.length === 0) return [];
  for (const vm of groups.flatMap((group) => vmsOf(world, group))) {
    const { phase, lastHost, ramMB } = world.vms[vm];
    const home = active.find(({ host }) => host === lastHost);
    const node = home ?? active.reduce((a, b) => (b.availableMB > a.availableMB ? b : a));
    node.vmsMB.push(ramMB);
    if (!home || vmHost(phase) === null) node.availableMB -= vmMemoryMB(ramMB);
  }
  return active.map(({ name, availableMB, vmsMB }) => ({ name, availableMB, vmsMB: ascending(vmsMB) }));
};

export const slotsOf = (world: ReadWorld, id: ClusterId): Slots => {
  const nodes = slotNodesOf(world, id);
  const slotMB = slotSizeOf(nodes);
  const counted = nodes.map((node) => slotsOn(node, slotMB));
  return countSlots(counted, slotMB, world.clusters[id].reserveNodes);
};
