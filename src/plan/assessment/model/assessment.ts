/** The assessment of physical servers: the candidates, the hosts that they need, and utilization before and after. */
import { PARENT_LOAD } from '../../../simulation/domain/load/utilization.ts';
import { HOST_RESERVE_MB, vmMemoryMB } from '../../../simulation/domain/hosts/memory.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { verdictOn, type CandidateVm, type CandidateVerdict } from './candidates.ts';
import { averageLoadOf, busiestOf, hourlyLoadOf, type BusiestHour, type LoadQuantity } from './day.ts';
import { equivalentProcessorsOf, type MeasuredServer } from './server.ts';
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import type { ScenarioHost, Scenario } from '../../../simulation/domain/scenario.ts';
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';
import { moneyOf } from '../../../simulation/domain/business-figures/figures.ts';
import { type HostChoice, usableMemoryMB } from './hosts.ts';

/**
 * Flat, because tens of thousands are copied between threads. `vcpus` and `ramMB` are null for a server that stays
 * physical.
 */
export type AssessedServer = Pick<MeasuredServer, 'name' | 'cpuAverage' | 'cpuPeak'> &
  Pick<CandidateVerdict, 'is' | 'reason'> & { vcpus: number | null; ramMB: number | null };

/** Loads are fractions of 1. */
export type Utilization = { computers: number; cpuAverage: number; cpuBusiest: number; memory: number };

/**
 * `hours`: the candidates' load; `others`: that of the other servers. `peaks`: the sum of the candidates' individual
 * peaks, if measured.
 */
export type DayLoad = { hours: number[]; others: number[]; busiest: BusiestHour; peaks: number | null };

export type ConsolidationPlan = {
  candidates: number;
  hosts: number;
  clusters: number;
  /** Each size of host, such as `2 hosts, each with 16 cores and 128 GB`. */
  sizes: string;
  growthPercent: number;
  /** The memory assigned to the virtual machines, and Hyper-V's overhead for them. */
  memoryMB: number;
  overheadMB: number;
  /** The model of the array, or null for mirrored drives, and the I/Os per second of all storage. */
  storage: { model: string | null; iops: number };
  /** The candidates as physical servers. */
  before: Utilization;
  after: Utilization;
  /** With one host of each cluster lost. */
  afterLoss: Utilization;
};

export type Assessment = {
  os: ClusterOs;
  servers: AssessedServer[];
  load: Record<LoadQuantity, DayLoad>;
  /** The average over all servers, as a fraction of 1. */
  cpuAverage: number;
  candidates: number;
  /** null without candidates, and for more than a datacenter can have. */
  plan: ConsolidationPlan | null;
};

/** `cpuAverage` is the mean of the servers' own averages, as a baseline reports it. */
const utilizationBefore = (servers: readonly MeasuredServer[]): Utilization => ({
  computers: servers.length,
  cpuAverage: sumOf(servers, ({ cpuAverage }) => cpuAverage) / servers.length / 100,
  cpuBusiest: busiestOf(servers, 'processors').amount / sumOf(servers, equivalentProcessorsOf),
  memory: sumOf(servers, ({ usedMB }) => usedMB) / sumOf(servers, ({ memoryMB }) => memoryMB),
});

const candidateMemoryMB = ({ ramMB }: CandidateVm): number => vmMemoryMB(ramMB);

const utilizationOn = (hosts: readonly ScenarioHost[], machines: readonly CandidateVm[]): Utilization => {
  const servers = machines.map(({ server }) => server);
  const share = (processors: number) =>
    (processors + hosts.length * PARENT_LOAD.processors) / sumOf(hosts, ({ logicalCpus }) => logicalCpus);
  return {
    computers: hosts.length,
    cpuAverage: share(sumOf(servers, (server) => averageLoadOf(server, 'processors'))),
    cpuBusiest: share(busiestOf(servers, 'processors').amount),
    memory:
      (sumOf(machines, candidateMemoryMB) + hosts.length * HOST_RESERVE_MB) /
      sumOf(hosts, ({ ramMB }) => ramMB),
  };
};

export const consolidationPlanOf = (
  machines: readonly CandidateVm[],
  { hosts, clusters, arrays, money }: Scenario,
): ConsolidationPlan => {
  const memoryMB = sumOf(machines, ({ ramMB }) => ramMB);
  const sizes = Map.groupBy(
    hosts,
    ({ logicalCpus, ramMB }) => `${logicalCpus} logical processors and ${formatCount(ramMB / 1_024)} GB`,
  );
  const lost = new Set(clusters.map(({ nodes }) => nodes[0]));
  return {
    candidates: machines.length,
    hosts: hosts.length,
    clusters: clusters.length,
    sizes: Array.from(
      sizes,
      ([size, { length }]) => `${formatQuantity(length, 'host')}, each with ${size}`,
    ).join('; '),
    growthPercent: moneyOf(money).growthPercent,
    memoryMB,
    overheadMB: sumOf(machines, candidateMemoryMB) - memoryMB,
    storage: { model: arrays[0].pool ? null : arrays[0].model, iops: sumOf(arrays, ({ iops }) => iops) },
    before: utilizationBefore(machines.map(({ server }) => server)),
    after: utilizationOn(hosts, machines),
    afterLoss: utilizationOn(
      hosts.filter(({ name }) => !lost.has(name)),
      machines,
    ),
  };
};

const PEAKS: Record<LoadQuantity, ((server: MeasuredServer) => number) | null> = {
  processors: (server) => (equivalentProcessorsOf(server) * server.cpuPeak) / 100,
  iops: ({ iopsPeak }) => iopsPeak,
  mbps: null,
};

const loadOf = (
  candidates: readonly MeasuredServer[],
  others: readonly MeasuredServer[],
  quantity: LoadQuantity,
): DayLoad => {
  const busiest = busiestOf(candidates, quantity);
  const peak = PEAKS[quantity];
  return {
    hours: hourlyLoadOf(candidates, quantity, busiest.isWeekend),
    others: hourlyLoadOf(others, quantity, busiest.isWeekend),
    busiest,
    peaks: peak && sumOf(candidates, peak),
  };
};

/** `servers` must not be empty. The plan is still to be made, for the `machines`. */
export const assess = (
  servers: readonly MeasuredServer[],
  largest: HostChoice,
): Omit<Assessment, 'plan'> & { machines: CandidateVm[] } => {
  const verdicts = servers.map((server) =>
    verdictOn(server, { ...largest, freeMB: usableMemoryMB(largest) }),
  );
  const machines = verdicts.flatMap(({ machine }) => machine ?? []);
  const candidates = machines.map(({ server }) => server);
  const others = servers.filter((_, i) => verdicts[i].machine === null);
  const load = (quantity: LoadQuantity) => loadOf(candidates, others, quantity);
  return {
    os: largest.os,
    servers: verdicts.map(({ is, reason, machine }, i) => {
      const { name, cpuAverage, cpuPeak } = servers[i];
      return {
        name,
        cpuAverage,
        cpuPeak,
        is,
        reason,
        vcpus: machine?.vcpus ?? null,
        ramMB: machine?.ramMB ?? null,
      };
    }),
    load: { processors: load('processors'), iops: load('iops'), mbps: load('mbps') },
    cpuAverage: utilizationBefore(servers).cpuAverage,
    candidates: machines.length,
    machines,
  };
};
