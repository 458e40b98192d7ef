/**
 * The score of a host. The four terms and their weights are those that Microsoft documents for VMM ("Provision
 * virtual machines in the VMM fabric"). How they become stars was never published, and is our own model.
 */
import type { HostId, VmId } from '../../../domain/ids.ts';
import { vmMemoryMB } from '../../../domain/hosts/memory.ts';
import {
  DEFAULT_PLACEMENT,
  DEFAULT_RESERVES,
  RATED_RESOURCES,
  type HostRating,
  type HostReserves,
  type PlacementSettings,
} from '../../../domain/load/placement.ts';
import {
  addLoad,
  NO_LOAD,
  workingLoad,
  type Load,
  type LoadMoment,
} from '../../../domain/load/utilization.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { assignedMB, balloonedMB } from '../../hyperv/memory.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { comingMB } from './coming.ts';
import { loadOfHost } from '../../load/present.ts';

export const placementOf = (world: ReadWorld): PlacementSettings => world.placement ?? DEFAULT_PLACEMENT;

export const reservesOf = (world: ReadWorld, host: HostId): HostReserves =>
  world.hosts[host].reserves ?? DEFAULT_RESERVES;

/** The load that virtual machines add to a host: their working load and their assigned memory. */
export const demandOf = (world: ReadWorld, vms: readonly VmId[], moment: LoadMoment): Load =>
  vms
    .map((id) => ({ ...workingLoad(world.vms[id], moment), memoryMB: vmMemoryMB(assignedMB(world, id)) }))
    .reduce(addLoad, NO_LOAD);

/** A host's memory in use, with the parent partition and the virtual machines being created. */
export const carriedMB = (world: ReadWorld, host: HostId): number =>
  world.hosts[host].ramMB - freeMemoryMB({ world }, host) + balloonedMB(world, host) + comingMB(world, host);

/** A host's current load. */
export const carriedBy = (world: ReadWorld, host: HostId, moment: LoadMoment): Load => ({
  ...loadOfHost(world, host, moment),
  memoryMB: carriedMB(world, host),
});

const PORT_MBPS = 1_000;

export const utilizationOf = (world: ReadWorld, host: HostId, load: Load): HostRating['use'] => {
  const { logicalCpus, ramMB, nics } = world.hosts[host];
  const reserves = reservesOf(world, host);
  const ports = Math.max(1, nics.filter(({ purpose }) => purpose === 'guest').length);
  return {
    cpu: (100 * load.processors) / logicalCpus / (100 - reserves.cpuPercent),
    memory: load.memoryMB / Math.max(1, ramMB - reserves.memoryMB),
    disk: load.iops / reserves.maximumIops,
    network: (100 * load.networkMbps) / (ports * PORT_MBPS) / (100 - reserves.networkPercent),
  };
};

/** With resource maximization, half of the score is for fitting and half for filling the host. */
export const placementScoreOf = (use: HostRating['use'], settings: PlacementSettings): number => {
  let [sum, weights] = [0, 0];
  for (const resource of RATED_RESOURCES) {
    sum += settings[`${resource}Weight`] * Math.min(1, use[resource]);
    weights += settings[`${resource}Weight`];
  }
  const used = sum / weights;
  return settings.goal === 'loadBalancing' ? 5 * (1 - used) : 2.5 + 2.5 * used;
};

export const starsOf = (score: number): number => Math.max(0.5, Math.round(2 * score) / 2);

/** Compares lists of numbers, the first number first. */
export const byRank = (a: { rank: readonly number[] }, b: { rank: readonly number[] }): number =>
  a.rank.map((value, i) => value - b.rank[i]).find((difference) => difference !== 0) ?? 0;
