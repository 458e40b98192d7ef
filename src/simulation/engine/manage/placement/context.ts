/** The values that all ratings of one request share. Each is calculated on first use and cached. */
import { pathsOf } from '../../../domain/storage/fabrics.ts';
import type { ClusterId, HostId } from '../../../domain/ids.ts';
import { vmMemoryMB } from '../../../domain/hosts/memory.ts';
import type { PlacementGoal } from '../../../domain/load/placement.ts';
import { ascending, type SlotNode } from '../../../domain/clusters/slots.ts';
import { serves } from '../../hardware/lun-access.ts';
import { freeSpaceMB } from '../../hardware/lun-space.ts';
import { unallocatedMB } from '../../hardware/new-lun.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { momentNow } from '../../load/present.ts';
import { carriedBy, placementOf } from './score.ts';
import { judgeNodes, slotNodesOf } from './slot-nodes.ts';

const cached = <K, V>(calculate: (key: K) => V): ((key: K) => V) => {
  const cache = new Map<K, V>();
  return (key) => {
    if (!cache.has(key)) cache.set(key, calculate(key));
    return cache.get(key)!;
  };
};

type Owner = HostId | ClusterId | 'arrays';

/** The most free space on one volume of each host and cluster, and the largest LUN that an array could add. */
const largestSpaces = (world: ReadWorld): Map<Owner, number> => {
  const largest = new Map<Owner, number>();
  const offer = (owner: Owner, mb: number) => largest.set(owner, Math.max(mb, largest.get(owner) ?? 0));
  for (const array of Object.values(world.arrays))
    if (serves(array) && !array.pool) offer('arrays', unallocatedMB(world, array.id));
  for (const { id, cluster, reservedBy, witness, passThrough, lost, kind, vms } of Object.values(
    world.luns,
  )) {
    const owner = cluster ?? reservedBy;
    // A cluster disk moves with its virtual machine, so a second virtual machine needs another disk.
    const isTaken = cluster !== null && kind === 'plain' && vms.length > 0;
    if (owner !== null && !witness && !passThrough && !lost && !isTaken) offer(owner, freeSpaceMB(world, id));
  }
  return largest;
};

const withAdded = ({ name, availableMB, vmsMB }: SlotNode, addedMB: readonly number[]): SlotNode => ({
  name,
  availableMB: addedMB.reduce((left, mb) => left - vmMemoryMB(mb), availableMB),
  vmsMB: ascending([...vmsMB, ...addedMB]),
});

export const placementContextOf = (world: ReadWorld, goal: PlacementGoal = placementOf(world).goal) => {
  const moment = momentNow(world);
  let spaces: Map<Owner, number> | undefined;
  const slotNodes = cached((id: ClusterId) => slotNodesOf(world, id));
  return {
    world,
    moment,
    settings: { ...placementOf(world), goal },
    carried: cached((host: HostId) => carriedBy(world, host, moment)),
    /** The largest space for one virtual machine's files, on an existing volume or a new LUN. */
    spaceMB: (host: HostId, isClustered: boolean): number => {
      spaces ??= largestSpaces(world);
      const { cluster } = world.hosts[host];
      const onNewLun = pathsOf(world.hosts[host]).up > 0 ? (spaces.get('arrays') ?? 0) : 0;
      return Math.max(onNewLun, spaces.get(isClustered ? (cluster ?? host) : host) ?? 0);
    },
    wouldOverCommit: (host: HostId, addedMB: readonly number[]): boolean => {
      const { cluster, node } = world.hosts[host];
      const { name } = world.nodes[node!];
      const after = slotNodes(cluster!).map((it) => (it.name === name ? withAdded(it, addedMB) : it));
      return judgeNodes(world, cluster!, after).isOverCommitted;
    },
  };
};

export type PlacementContext = ReturnType<typeof placementContextOf>;
