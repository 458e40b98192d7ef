/** Estimates the running machines that hosts count but the list lacks, if the hosts also report their totals. */
import { formatMB, formatQuantity } from '../../../../lib/format/format.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { LIMITS } from '../../../../simulation/scenario/limits.ts';
import type { InventoryHost, InventoryMachine, InventoryVolume } from '../inventory.ts';
import type { InventoryGroup } from './groups.ts';
import type { ConversionNotes } from './notes.ts';

/** What a host runs beyond the listed machines. */
type Rest = { host: InventoryHost; count: number; memoryMB: number; vcpus: number };

/** Outside these limits, the totals contradict the list or are impossible for a host. */
const [MIN_MB, MAX_PER_HOST] = [128, 1_024];

/**
 * Returns the hosts that run unlisted machines. A listed machine without a host is subtracted from the host with the
 * most unexplained memory.
 */
const restsOf = ({ hosts, machines }: InventoryGroup): Rest[] => {
  const rests = hosts.map((host) => ({
    host,
    count: host.runningMachines ?? 0,
    memoryMB: host.assignedMB ?? 0,
    vcpus: host.assignedProcessors ?? 0,
  }));
  const byName = new Map<string | null, Rest>(rests.map((it) => [it.host.name, it]));
  const short = () => rests.filter(({ count }) => count > 0);
  const running = machines.filter(({ power }) => power !== 'off' && power !== 'saved');
  for (const { host, memoryMB, processors } of running.toSorted((a, b) => +!a.host - +!b.host)) {
    const rest =
      byName.get(host) ??
      short()
        .toSorted((a, b) => b.memoryMB - a.memoryMB)
        .at(0);
    if (!rest) break;
    rest.count -= 1;
    rest.memoryMB -= memoryMB ?? 0;
    rest.vcpus -= processors ?? 0;
  }
  return short();
};

const isPlausible = ({ count, memoryMB }: Rest): boolean =>
  count <= MAX_PER_HOST && memoryMB >= count * MIN_MB;

type Volumes = ReadonlyMap<string, InventoryVolume>;

/** The median disk of the listed machines, on the shared volume that most of them use. */
const typicalDisk = ({ machines }: InventoryGroup, volumes: Volumes) => {
  const sized = machines.filter(({ diskMB }) => diskMB).toSorted((a, b) => a.diskMB! - b.diskMB!);
  const { diskMB = null, usedDiskMB = null } = sized.at(Math.floor(sized.length / 2)) ?? {};
  const shared = machines.flatMap((it) => it.volumes).filter((name) => volumes.get(name)?.kind !== 'local');
  const [largestGroup = []] = [...Map.groupBy(shared, (name) => name).values()].toSorted(
    (a, b) => b.length - a.length,
  );
  return { diskMB, usedDiskMB, volumes: largestGroup.slice(0, 1) };
};

const estimatesFor = ({ host, count, memoryMB, vcpus }: Rest, disk: ReturnType<typeof typicalDisk>) =>
  Array.from({ length: count }, (_, i): Omit<InventoryMachine, 'name' | 'system'> => ({
    ...disk,
    isEstimated: true,
    power: 'on',
    // Adding `i` makes the integer shares add up to the total.
    memoryMB: Math.floor((memoryMB + i) / count),
    processors: Math.max(1, Math.floor((vcpus + i) / count)),
    host: host.name,
    cluster: host.cluster,
    physical: false,
    dynamicMemory: null,
    clustered: null,
    switches: [],
    hasLocalIso: false,
    priority: null,
    antiAffinity: [],
    affinity: [],
    preferredOwners: [],
    possibleOwners: [],
    autoFailback: null,
    failoverThreshold: null,
    failoverPeriodHours: null,
  }));

export const lacksMachines = (group: InventoryGroup): boolean => restsOf(group).length > 0;

/** Adds estimated machines to each cluster: all that it lacks, or none. */
export const withUnlisted = (
  groups: readonly InventoryGroup[],
  volumes: Volumes,
  notes: ConversionNotes,
): InventoryGroup[] => {
  let number = 0;
  return groups.map((group) => {
    const rests = group.isCluster && group.machines.length > 0 ? restsOf(group) : [];
    const isPossible =
      rests.length > 0 &&
      rests.every(isPlausible) &&
      number + sumOf(rests, ({ count }) => count) <= LIMITS.vms;
    if (!isPossible || notes.option('unlisted') === 'omit') return group;
    const disk = typicalDisk(group, volumes);
    // Estimated machines get the same mix of operating systems, because the share of Windows decides the licenses.
    const systems = group.machines.flatMap(({ system }) => system ?? []).toSorted();
    const added = rests
      .flatMap((rest) => estimatesFor(rest, disk))
      .map((it, i, { length }) => ({
        ...it,
        system: systems.at(Math.floor((i * systems.length) / length)) ?? null,
        name: `Estimated-${++number}`,
      }));
    for (const { name, host, memoryMB, processors } of added)
      notes.find(
        'estimated',
        `${name} on ${host}: ${formatMB(memoryMB!)}, ${formatQuantity(processors!, 'processor')}`,
      );
    return { ...group, machines: [...group.machines, ...added] };
  });
};
