/** The nodes of a cluster as VMM counts them, and its verdict on the cluster reserve. */
import type { ClusterId, HostId, VmId } from '../../../domain/ids.ts';
import { vmMemoryMB } from '../../../domain/hosts/memory.ts';
import {
  ascending,
  countSlots,
  slotSizeOf,
  slotsOn,
  type SlotNode,
  type Slots,
} from '../../../domain/clusters/slots.ts';
import { passedCheck } from '../../../domain/clusters/overcommit.ts';
import { can } from '../../../domain/versions/versions.ts';
import { vmHost } from '../../../domain/machines/vm-status.ts';
import { standsBeside } from '../../checks/memory-reserve.ts';
import { isActiveNode, vmsOf } from '../../cluster/resources/resource.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { dynamicMemoryOn } from '../../hyperv/memory.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { reservesOf } from './score.ts';

/** The demand of each guest with Dynamic Memory that needs more than its startup RAM. */
const demandsOn = (world: ReadWorld, host: HostId): Map<VmId, number> =>
  new Map(
    [...dynamicMemoryOn(world, host)].flatMap(([vm, { demandMB }]) =>
      demandMB !== null && demandMB > world.vms[vm].ramMB ? [[vm, demandMB]] : [],
    ),
  );

/** A virtual machine that is off or saved counts on its last host or, if that is down, on the one with the most memory. */
export const slotNodesOf = (world: ReadWorld, id: ClusterId): SlotNode[] => {
  const { nodes, groups, os } = world.clusters[id];
  const active = nodes
    .filter((node) => isActiveNode(world, node) && !standsBeside(world, id, node))
    .map((node) => {
      const { host, name, paused } = world.nodes[node];
      const availableMB = freeMemoryMB({ world }, host) - reservesOf(world, host).memoryMB;
      const demands = can(os, 'overcommitChecks') ? demandsOn(world, host) : new Map<VmId, number>();
      const grownMB = [...demands].reduce(
        (sum, [vm, mb]) => sum + vmMemoryMB(mb) - vmMemoryMB(world.vms[vm].ramMB),
        0,
      );
      return { host, name, availableMB: paused ? 0 : availableMB - grownMB, demands, vmsMB: [] as number[] };
    });
  if (active.length === 0) return [];
  for (const vm of groups.flatMap((group) => vmsOf(world, group))) {
    const { phase, lastHost, ramMB } = world.vms[vm];
    const home = active.find(({ host }) => host === lastHost);
    const node = home ?? active.reduce((a, b) => (b.availableMB > a.availableMB ? b : a));
    node.vmsMB.push(node.demands.get(vm) ?? ramMB);
    if (!home || vmHost(phase) === null) node.availableMB -= vmMemoryMB(ramMB);
  }
  return active.map(({ name, availableMB, vmsMB }) => ({ name, availableMB, vmsMB: ascending(vmsMB) }));
};

/**
 * Returns VMM's verdict on the cluster reserve. Its checks add 64 MB to each virtual machine; ours add the overhead
 * that a start needs in the simulation, so that OK remains a guarantee.
 */
export const judgeNodes = (world: ReadWorld, id: ClusterId, nodes: readonly SlotNode[]): Slots => {
  const { os, reserveNodes } = world.clusters[id];
  const slotMB = slotSizeOf(nodes);
  const count = countSlots(
    nodes.map((node) => slotsOn(node, slotMB)),
    slotMB,
    reserveNodes,
  );
  if (!can(os, 'overcommitChecks')) return { ...count, checks: null };
  const passed = passedCheck(
    nodes.map(({ availableMB, vmsMB }) => ({ availableMB, vmsMB: vmsMB.map(vmMemoryMB) })),
    reserveNodes,
  );
  return { ...count, isOverCommitted: passed === null, checks: { passed } };
};

export const slotsOf = (world: ReadWorld, id: ClusterId): Slots =>
  judgeNodes(world, id, slotNodesOf(world, id));
