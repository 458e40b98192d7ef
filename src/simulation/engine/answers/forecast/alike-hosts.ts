/**
 * Finds the losses that stand for all others in a large cluster. If hosts differ only in the machines that they run, and
 * the remaining ones have room however those are spread, it does not matter which of them are lost.
 */
import { votersOf } from '../../../domain/clusters/votes.ts';
import { faultValues } from '../../../domain/faults.ts';
import type { ClusterId, HostId, VmId } from '../../../domain/ids.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';

/** Each kind of host multiplies the losses to play. */
const MAX_KINDS = 3;

/** Sites, pools and possible owners tie machines or their data to certain hosts. */
const isFreeToPlace = (world: World, cluster: ClusterId, hosts: readonly HostId[]): boolean =>
  new Set(hosts.map((id) => world.hosts[id].site)).size === 1 &&
  !allOf(world.arrays).some(({ pool }) => pool?.servers.some(({ host }) => hosts.includes(host))) &&
  world.clusters[cluster].groups.every((group) =>
    world.groups[group].resources.every((id) => world.resources[id].possibleOwners === null),
  );

/** Returns a text that is equal for hosts that can replace each other. A host with a fault is like no other. */
const kindOf = (world: World, cluster: ClusterId, id: HostId): string => {
  const { power, node, maintenance, goingDown, logicalCpus, cpu, os, guestNetwork, mounted } =
    world.hosts[id];
  const { phase, paused, leaving } = world.nodes[node!];
  const hasFault = allOf(world.faults).some(({ fault }) =>
    faultValues(fault).some(([, , value]) => [value].flat().includes(id)),
  );
  const isReady = power.kind === 'on' && phase.kind === 'active' && !(maintenance ?? goingDown ?? leaving);
  const hasVote = votersOf(world.clusters[cluster]).includes(node!);
  const seesStorage = mounted.length > 0;
  return hasFault || paused || !isReady
    ? id
    : JSON.stringify([logicalCpus, cpu, os, guestNetwork, hasVote, seesStorage]);
};

/** Returns every way to take `size` hosts from the front of the kinds. */
function* choices([kind, ...others]: readonly HostId[][], size: number): Generator<HostId[]> {
  if (!kind) return size === 0 ? yield [] : undefined;
  for (let taken = Math.min(size, kind.length); taken >= 0; taken -= 1)
    for (const rest of choices(others, size - taken)) yield [...kind.slice(0, taken), ...rest];
}

/**
 * Returns the most hosts after whose loss the other `hosts` have room for every machine. A machine finds no host only if
 * each has less free memory than it needs, so the size of the largest machine is set aside on each.
 */
const lossesWithRoom = (world: World, hosts: readonly HostId[], vms: readonly VmId[]): number => {
  const needOf = (some: readonly VmId[]) => sumOf(some, (vm) => world.vms[vm].ramMB);
  const largest = Math.max(0, ...vms.map((vm) => world.vms[vm].ramMB));
  const own = (host: HostId) => world.hosts[host].vms.filter((vm) => vms.includes(vm));
  const rooms = hosts.map((host) => freeMemoryMB({ world }, host) + needOf(own(host)) - largest);
  const smallestFirst = rooms.sort((a, b) => a - b);
  const needed = rooms.findIndex((_, i) => sumOf(smallestFirst.slice(0, i + 1), (it) => it) >= needOf(vms));
  return needed < 0 ? 0 : hosts.length - (needed + 1);
};

/**
 * Returns, for each number of lost hosts from the most down to 1, the few losses that stand for all of that size.
 * `running` has the fullest hosts first. `settled` is the world once nothing more happens.
 */
export const standInLosses = (
  settled: World,
  cluster: ClusterId,
  running: readonly HostId[],
  vms: readonly VmId[],
): HostId[][][] => {
  const { witness } = settled.clusters[cluster];
  const owner = witness && settled.groups[settled.resources[witness].group].owner;
  if (running.some((id) => settled.hosts[id]?.cluster !== cluster)) return [];
  // Losing the owner of the witness as well is the harder case.
  const ownsWitness = (id: HostId) => Number(settled.hosts[id].node === owner);
  const hosts = running.toSorted((a, b) => ownsWitness(b) - ownsWitness(a));
  const kinds = [...Map.groupBy(hosts, (id) => kindOf(settled, cluster, id)).values()];
  if (kinds.length > MAX_KINDS || !isFreeToPlace(settled, cluster, hosts)) return [];
  const [most] = kinds.toSorted((a, b) => b.length - a.length);
  const length = lossesWithRoom(settled, most, vms);
  return Array.from({ length }, (_, fewer) => [...choices(kinds, length - fewer)]);
};
