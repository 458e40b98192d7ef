/** How many hosts the candidates need, in how many clusters, and on which host each of them starts. */
import { DEFAULT_OS, type ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import { isTooNew } from '../../../simulation/domain/machines/supported-guests.ts';
import { hardwareOffersFor } from '../../../simulation/domain/new-datacenter/offers.ts';
import { maxHostVcpus, maxRunningVms } from '../../../simulation/domain/versions/limits.ts';
import { HOST_RESERVE_MB, vmMemoryMB } from '../../../simulation/domain/hosts/memory.ts';
import type { Processors } from '../../../simulation/domain/new-datacenter/values.ts';
import { VERSIONS } from '../../../simulation/domain/versions/versions.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { CandidateVm } from './candidates.ts';
import { busiestOf } from './day.ts';
import { systemOf, type MeasuredServer } from './server.ts';

/** `spare`: how many hosts each cluster can lose. */
export type HostChoice = { os: ClusterOs; processors: Processors; memoryGB: number; spare: 1 | 2 };

/** What the user has chosen. The size of the hosts counts only together with a version. */
export type HostsInput = Partial<HostChoice> & Pick<HostChoice, 'spare'>;
export const DEFAULT_HOSTS: HostsInput = { spare: 1 };

export const hasSize = (input: HostsInput): input is HostChoice =>
  input.os !== undefined && input.processors !== undefined && input.memoryGB !== undefined;

/** Sets the version. One of another hardware era discards the size of the hosts. */
export const hostsOnVersion = (input: HostsInput, os: ClusterOs): HostsInput =>
  hasSize(input) && hardwareOffersFor(os) === hardwareOffersFor(input.os)
    ? { ...input, os }
    : { os, spare: input.spare };

/** The version until the user chooses one: 2025 if any server's system is too new for hosts of 2008, else the default. */
const versionFor = (servers: readonly MeasuredServer[]): ClusterOs => {
  const isLater = (name: string) => isTooNew(systemOf(name, DEFAULT_OS)?.guest ?? 'windows-2000', DEFAULT_OS);
  return [...new Set(servers.map(({ system }) => system))].some(isLater) ? '2025' : DEFAULT_OS;
};

/** Returns the chosen hosts, or else each size on offer, the largest last. */
export const hostChoicesFor = (servers: readonly MeasuredServer[], input: HostsInput): HostChoice[] => {
  const { os = versionFor(servers), spare } = input;
  if (hasSize(input)) return [input];
  const offers = hardwareOffersFor(os);
  return offers.processors.flatMap((processors) =>
    offers.memoryGB.map((memoryGB) => ({ os, processors, memoryGB, spare })),
  );
};

/** The virtual machines of each host. */
export type ProposedCluster = CandidateVm[][];

/** Our model: a quarter more than was measured, for growth and virtualization, on hosts that are at most half busy. */
const CPU = { headroom: 1.25, use: 0.5 };
/** For drivers and agents of the parent partition, beyond what Hyper-V reserves. */
const MARGIN_MB = 256;

export const usableMemoryMB = ({ memoryGB }: HostChoice): number =>
  memoryGB * 1_024 - HOST_RESERVE_MB - MARGIN_MB;
export const candidateMemoryMB = ({ ramMB }: CandidateVm): number => vmMemoryMB(ramMB);

/** Returns how many hosts the processor load and the memory each need, unrounded and without spares. */
export const hostsBy = (machines: readonly CandidateVm[], choice: HostChoice) => {
  const { amount } = busiestOf(
    machines.map(({ server }) => server),
    'processors',
  );
  return {
    cpu: (amount * CPU.headroom) / (choice.processors * CPU.use),
    memory: sumOf(machines, candidateMemoryMB) / usableMemoryMB(choice),
  };
};

/** A resource of a host. Each virtual machine must find its whole amount on one host. */
type HostCapacity = { ofHost: number; taken: (machine: CandidateVm) => number };

const capacitiesOf = (choice: HostChoice): HostCapacity[] => [
  { ofHost: usableMemoryMB(choice), taken: candidateMemoryMB },
  { ofHost: maxHostVcpus(choice.processors, choice.os), taken: ({ vcpus }) => vcpus },
  {
    ofHost: maxRunningVms({ logicalCpus: choice.processors, processorUpdate: false }, choice.os),
    taken: () => 1,
  },
];

const lossesOf = (hosts: number, spare: HostChoice['spare']): number[][] => {
  const places = [...Array(hosts).keys()];
  return places.flatMap((a) => (spare === 1 ? [[a]] : places.slice(a + 1).map((b) => [a, b])));
};

/**
 * Whether the machines of any `spare` lost hosts fit on the others, in any order, since the cluster does not place them
 * by size. The largest machine is stranded only if the others leave less than its size free on every host, so this
 * checks that they are too few for that.
 */
const survives = (
  cluster: ProposedCluster,
  { ofHost, taken }: HostCapacity,
  spare: HostChoice['spare'],
): boolean => {
  const hosts = cluster.map((own) => ({ used: sumOf(own, taken), largest: Math.max(0, ...own.map(taken)) }));
  if (hosts.some(({ used }) => used > ofHost)) return false;
  return lossesOf(hosts.length, spare).every((places) => {
    const [lost, left] = [places.map((place) => hosts[place]), hosts.filter((_, i) => !places.includes(i))];
    const largest = Math.max(...lost.map((host) => host.largest));
    const fillable = sumOf(left, ({ used }) => Math.max(0, ofHost - used - largest + 1));
    return fillable > sumOf(lost, ({ used }) => used) - largest;
  });
};

/**
 * Puts each machine on the host with the most free memory. Domain controllers come first, so that they land on
 * different hosts.
 */
const spread = (machines: readonly CandidateVm[], hosts: number): ProposedCluster => {
  const cluster: ProposedCluster = Array.from({ length: hosts }, () => []);
  const used = cluster.map(() => 0);
  const controllerRank = ({ server }: CandidateVm) => Number(server.app === 'domain-controller');
  for (const machine of machines.toSorted((a, b) => controllerRank(b) - controllerRank(a))) {
    const place = used.indexOf(Math.min(...used));
    cluster[place].push(machine);
    used[place] += candidateMemoryMB(machine);
  }
  return cluster;
};

/**
 * Returns the smallest cluster for the machines, or null if one is not enough. To keep quorum, it needs twice as many
 * nodes as it may lose, and a witness.
 */
const clusterFor = (machines: readonly CandidateVm[], choice: HostChoice): ProposedCluster | null => {
  const { cpu, memory } = hostsBy(machines, choice);
  const { nodes, clusterVms } = VERSIONS[choice.os];
  if (machines.length > (clusterVms ?? Infinity)) return null;
  const minHosts = Math.max(choice.spare, Math.ceil(Math.max(cpu, memory))) + choice.spare;
  for (let hosts = minHosts; hosts <= nodes; hosts += 1) {
    const cluster = spread(machines, hosts);
    if (capacitiesOf(choice).every((capacity) => survives(cluster, capacity, choice.spare))) return cluster;
  }
  return null;
};

const splitIntoClusters = (
  machines: readonly CandidateVm[],
  count: number,
  choice: HostChoice,
): ProposedCluster[] | null => {
  const clusters: ProposedCluster[] = [];
  for (let first = 0; first < count; first += 1) {
    const length = Math.ceil((machines.length - first) / count);
    const share = Array.from({ length }, (_, i) => machines[first + i * count]);
    const cluster = clusterFor(share, choice);
    if (cluster === null) return null;
    clusters.push(cluster);
  }
  return clusters;
};

/**
 * If one cluster is not enough, the machines are dealt round-robin to several, the largest first. Each cluster has its
 * own spare hosts.
 */
export const clustersFor = (machines: readonly CandidateVm[], choice: HostChoice): ProposedCluster[] => {
  const largestFirst = machines.toSorted((a, b) => b.ramMB - a.ramMB || b.vcpus - a.vcpus);
  const { cpu, memory } = hostsBy(machines, choice);
  // Steps of 3 % keep the number of attempts independent of the size. A cluster for each machine always fits.
  for (let count = Math.ceil(Math.max(cpu, memory) / (VERSIONS[choice.os].nodes - choice.spare)); ;) {
    const clusters = splitIntoClusters(largestFirst, Math.min(count, machines.length), choice);
    if (clusters !== null) return clusters;
    count = Math.ceil(count * 1.03);
  }
};
