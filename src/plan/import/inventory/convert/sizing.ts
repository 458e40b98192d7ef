/** Suggests the memory and the number of hosts where the files do not give them. */
import { HOST_RESERVE_MB } from '../../../../simulation/domain/hosts/memory.ts';
import { type MachineDemand, sizeHosts } from '../../../../simulation/domain/hosts/size-hosts.ts';
import { VERSIONS } from '../../../../simulation/domain/versions/versions.ts';
import { sumOf, maxOf } from '../../../../lib/format/numbers.ts';
import type { ConvertedMachine } from './machines.ts';
import { assignHosts, takenMB, type ConvertedHost, type PlacementRules } from './placement.ts';

const GB = 1_024;
// prettier-ignore
const COMMON_SIZES_GB = [16, 32, 48, 64, 96, 128, 192, 256, 384, 512, 768, 1_024, 1_536, 2_048, 3_072, 4_096, 6_144, 8_192, 12_288, 24_576];

export const largestHostGB = ({ os }: PlacementRules): number =>
  Math.min(VERSIONS[os].hostMB / GB, COMMON_SIZES_GB.at(-1)!);

const sizesFrom = (neededMB: number, rules: PlacementRules): number[] => {
  const largest = largestHostGB(rules);
  return [
    ...COMMON_SIZES_GB.filter((size) => size < largest && size * GB - HOST_RESERVE_MB >= neededMB),
    largest,
  ];
};

const runningOf = (machines: readonly ConvertedMachine[]) =>
  machines.filter(({ state }) => state === 'running');

/**
 * Returns the next common size, in GB, that holds the fullest host of unknown size, or a larger one if machines without
 * a host need it. `hostsOf` returns all hosts for a given size.
 */
export const sizeForHosts = (
  hostsOf: (gigabytes: number) => ConvertedHost[],
  machines: readonly ConvertedMachine[],
  rules: PlacementRules,
): number => {
  const byHost = Map.groupBy(runningOf(machines), ({ source }) => source.host);
  const [unknown, known] = [true, false].map((is) => hostsOf(0).filter(({ ramMB }) => (ramMB === 0) === is));
  const fullestMB = maxOf(unknown, ({ source }) => sumOf((source && byHost.get(source.name)) ?? [], takenMB));
  // The hosts of a cluster are usually alike.
  const alike = rules.isCluster ? Math.ceil(maxOf(known, ({ ramMB }) => ramMB) / GB) : 0;
  const larger = sizesFrom(fullestMB, rules).filter((size) => size > alike);
  const sizes =
    alike * GB - HOST_RESERVE_MB >= fullestMB || larger.length === 0 ? [alike, ...larger] : larger;
  const lacking = (size: number) =>
    assignHosts(hostsOf(size), machines, { ...rules, placement: 'spread' }).filter(
      ({ home, lacksCapacity }) => lacksCapacity && !home,
    ).length;
  const fewestLacking = lacking(sizes.at(-1)!);
  return sizes.find((size) => lacking(size) <= fewestLacking) ?? sizes.at(-1)!;
};

const demandsOf = (machines: readonly ConvertedMachine[]): MachineDemand[] =>
  runningOf(machines).map(({ presentMB, ramMB, vcpus, load }) => ({
    ramMB: presentMB,
    vcpus,
    processors: load?.processors ?? (vcpus * (load?.cpuPercent ?? 0)) / 100,
    settings: { ramMB },
  }));

/**
 * Returns the fewest hosts like `host` that keep the limits of Options after the loss of one, and their memory. A `ramMB` of
 * 0 leaves the memory open. `oversized` counts the machines that exceed the limits of such a host all alone.
 */
const fewestHosts = (host: ConvertedHost, machines: readonly MachineDemand[], { os }: PlacementRules) => {
  const like = { logicalCpus: host.cpus, ramMB: host.ramMB };
  const gigabytesFor = (some: readonly MachineDemand[], count: number) => {
    const sized = sizeHosts(some, { count, isCluster: true, like }, { os, threadsPerCore: 2 });
    return sized && sized.ramGB * GB <= (host.ramMB || Infinity) ? sized.ramGB : 0;
  };
  const fitting = machines.filter((one) => gigabytesFor([one], VERSIONS[os].nodes));
  const isEnough = (count: number) => count > fitting.length || gigabytesFor(fitting, count) > 0;
  // Each trial places all machines, so the count is found by doubling and halving.
  let count = 2;
  while (!isEnough(count)) count *= 2;
  for (let step = count / 4; step >= 1; step /= 2) if (isEnough(count - step)) count -= step;
  return { count, gigabytes: gigabytesFor(fitting, count), oversized: machines.length - fitting.length };
};

/** Returns how many such hosts the machines need. One that is too large to share a host gets its own. */
export const countForProposal = (
  host: ConvertedHost,
  machines: readonly ConvertedMachine[],
  rules: PlacementRules,
): number => {
  const fitting = machines.filter((machine) => takenMB(machine) <= host.ramMB - HOST_RESERVE_MB);
  const { count, oversized } = fewestHosts(host, demandsOf(fitting), rules);
  const [all, { nodes }] = [count + oversized, VERSIONS[rules.os]];
  // More hosts form several clusters, each with a spare host.
  return all <= nodes ? all : all + Math.ceil(all / (nodes - 1));
};

/** Returns the memory in GB with which the fewest hosts like `host` run the machines. */
export const sizeForProposal = (
  host: ConvertedHost,
  machines: readonly ConvertedMachine[],
  rules: PlacementRules,
): number => {
  const { gigabytes } = fewestHosts(host, demandsOf(machines), rules);
  const [forLargest] = sizesFrom(maxOf(runningOf(machines), takenMB), rules);
  return Math.min(largestHostGB(rules), Math.max(gigabytes, forLargest));
};
