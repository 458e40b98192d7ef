/** The assessment of physical servers: the candidates, the hosts that they need, and utilization before and after. */
import { PARENT_LOAD } from '../../../simulation/domain/load/utilization.ts';
import { HOST_RESERVE_MB } from '../../../simulation/domain/hosts/memory.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { verdictOn, type CandidateVm, type CandidateVerdict } from './candidates.ts';
import {
  clustersFor,
  hostsBy,
  candidateMemoryMB,
  usableMemoryMB,
  type ProposedCluster,
  type HostChoice,
  type HostsInput,
  hostChoicesFor,
} from './clusters.ts';
import { arrayFor } from './datacenter-file.ts';
import { averageLoadOf, busiestOf, hourlyLoadOf, type BusiestHour, type LoadQuantity } from './day.ts';
import { equivalentProcessorsOf, type MeasuredServer } from './server.ts';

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
  by: { cpu: number; memory: number };
  /** The memory assigned to the virtual machines, and Hyper-V's overhead for them. */
  memoryMB: number;
  overheadMB: number;
  /** The model of the array of the first cluster, and the I/Os per second of all arrays. */
  array: { model: string; iops: number };
  /** The candidates as physical servers. */
  before: Utilization;
  after: Utilization;
  /** With all spare hosts lost. */
  afterLoss: Utilization;
};

export type Assessment = {
  choice: HostChoice;
  servers: AssessedServer[];
  load: Record<LoadQuantity, DayLoad>;
  /** The average over all servers, as a fraction of 1. */
  cpuAverage: number;
  /** null without candidates. */
  plan: ConsolidationPlan | null;
};

/** `cpuAverage` is the mean of the servers' own averages, as a baseline reports it. */
const utilizationBefore = (servers: readonly MeasuredServer[]): Utilization => ({
  computers: servers.length,
  cpuAverage: sumOf(servers, ({ cpuAverage }) => cpuAverage) / servers.length / 100,
  cpuBusiest: busiestOf(servers, 'processors').amount / sumOf(servers, equivalentProcessorsOf),
  memory: sumOf(servers, ({ usedMB }) => usedMB) / sumOf(servers, ({ memoryMB }) => memoryMB),
});

const utilizationOn = (hosts: number, machines: readonly CandidateVm[], choice: HostChoice): Utilization => {
  const servers = machines.map(({ server }) => server);
  const share = (processors: number) => (processors / hosts + PARENT_LOAD.processors) / choice.processors;
  return {
    computers: hosts,
    cpuAverage: share(sumOf(servers, (server) => averageLoadOf(server, 'processors'))),
    cpuBusiest: share(busiestOf(servers, 'processors').amount),
    memory: (sumOf(machines, candidateMemoryMB) / hosts + HOST_RESERVE_MB) / (choice.memoryGB * 1_024),
  };
};

const planOf = (
  machines: readonly CandidateVm[],
  clusters: readonly ProposedCluster[],
  choice: HostChoice,
): ConsolidationPlan => {
  const hosts = clusters.flat().length;
  const memoryMB = sumOf(machines, ({ ramMB }) => ramMB);
  const arrays = clusters.map((cluster) => arrayFor(cluster, choice.os));
  return {
    candidates: machines.length,
    hosts,
    clusters: clusters.length,
    by: hostsBy(machines, choice),
    memoryMB,
    overheadMB: sumOf(machines, candidateMemoryMB) - memoryMB,
    array: { model: arrays[0].model, iops: sumOf(arrays, ({ iops }) => iops) },
    before: utilizationBefore(machines.map(({ server }) => server)),
    after: utilizationOn(hosts, machines, choice),
    afterLoss: utilizationOn(hosts - clusters.length * choice.spare, machines, choice),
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

/** Returns the verdict on each server, and the virtual machines of the candidates. */
export const candidatesOn = (servers: readonly MeasuredServer[], choice: HostChoice) => {
  const hosts = { ...choice, freeMB: usableMemoryMB(choice) };
  const verdicts = servers.map((server) => verdictOn(server, hosts));
  return { verdicts, machines: verdicts.flatMap(({ machine }) => machine ?? []) };
};

/** `servers` must not be empty. Hosts without a size are the largest. */
export const assess = (
  servers: readonly MeasuredServer[],
  hostsInput: HostsInput,
): Assessment & { clusters: ProposedCluster[] } => {
  const choice = hostChoicesFor(servers, hostsInput).at(-1)!;
  const { verdicts, machines } = candidatesOn(servers, choice);
  const clusters = machines.length > 0 ? clustersFor(machines, choice) : [];
  const candidates = machines.map(({ server }) => server);
  const others = servers.filter((_, i) => verdicts[i].machine === null);
  const load = (quantity: LoadQuantity) => loadOf(candidates, others, quantity);
  return {
    choice,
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
    plan: machines.length > 0 ? planOf(machines, clusters, choice) : null,
    clusters,
  };
};
