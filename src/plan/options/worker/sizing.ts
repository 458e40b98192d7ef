/** Finds the cheapest hosts with enough memory and processors for some machines, even after a cluster loses a node. */

import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import { divided, type SizedHosts, sizeHosts } from '../../../simulation/domain/hosts/size-hosts.ts';
import { listPriceOf, type Pricing } from '../../../simulation/domain/business-figures/design-price.ts';
import {
  type Design,
  DRIVE_GB,
  DRIVE_MB,
  type HostSize,
  type DesignPort,
} from '../../../simulation/domain/business-figures/designs.ts';
import { POOL_SERVERS, usablePoolMB, defaultResiliency } from '../../../simulation/domain/pools/layouts.ts';
import { inVolumes } from '../../../simulation/domain/storage/volume-limits.ts';
import { VERSIONS } from '../../../simulation/domain/versions/versions.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { clusterHours, upkeepLines } from '../../bill/worker/work-lines.ts';
import { type WorkloadVm, spaceMB } from '../../bill/worker/machines.ts';
import type { ScenarioHost } from '../../../simulation/domain/scenario.ts';

export type DesignStorage = 'local' | 'array' | 'pool';

/**
 * The hardware on offer. New hosts have the same `threadsPerCore` as those on which the load was measured, so that
 * processor counts compare.
 */
export type HardwareMarket = Pricing & { os: ClusterOs; threadsPerCore: 1 | 2 };

/** Unless their storage is local, the hosts are one cluster. */
export type SizedHostGroup = SizedHosts<WorkloadVm> & {
  /** Owned hosts, which come first whatever their size. Any beyond the length of `hosts` are the nodes of a second site. */
  present?: Pick<ScenarioHost, 'name' | 'model' | 'cpu' | 'logicalCpus' | 'ramMB'>[];
};

/** The drives per server of a storage pool. `min`: Microsoft's minimum without a cache. `max`: the drive bays. */
const DRIVES = { min: 4, max: 24 };

/**
 * Returns the drives for each node of a pool, including the repair reserve. The smallest drive sold is a quarter of the
 * default size.
 */
export const drivesFor = ({ hosts }: Pick<SizedHostGroup, 'hosts'>, ownedGB?: number) => {
  const neededMB = sumOf(
    hosts.flatMap((own) => inVolumes(own, spaceMB)),
    spaceMB,
  );
  const pool = { media: 'flash' as const, drives: DRIVES.min, driveGB: ownedGB ?? DRIVE_GB / 4 };
  while (usablePoolMB(defaultResiliency(hosts.length), hosts.length, pool) < neededMB) {
    if (ownedGB === undefined && pool.driveGB < DRIVE_GB) pool.driveGB *= 2;
    else if (pool.drives < DRIVES.max || pool.driveGB >= 4 * DRIVE_GB) pool.drives += 1;
    else Object.assign(pool, { drives: pool.drives / 2, driveGB: 2 * pool.driveGB });
  }
  return pool;
};

/** Returns the costs that depend on the number and size of the hosts. */
const priceOf = (
  group: SizedHostGroup,
  { storage, sites = 1 }: SizingRequirements,
  market: HardwareMarket,
): number => {
  const { logicalCpus, ramGB, hosts } = group;
  const [isCluster, workloads] = [storage !== 'local', hosts.flat()];
  const ports = (isCluster ? ['A', 'B'] : []).map((name): DesignPort => ({
    use: 'storage',
    switch: storage === 'pool' && hosts.length > 2 ? name : null,
  }));
  const host: HostSize = {
    id: 'host:0',
    logicalCpus,
    threadsPerCore: market.threadsPerCore,
    ramGB,
    isOnFibre: false,
    isEsx: false,
    ports,
  };
  const pools = (isCluster ? [workloads] : hosts).map((own) => ({
    hosts: isCluster
      ? Array.from({ length: sites * hosts.length }, () => ({ ...host, localMB: null }))
      : [host],
    workloads: own,
    restarted: [],
    isCluster,
    movesLive: false,
    needsDatacenter: storage === 'pool',
  }));
  const arrays = (storage === 'pool' ? [drivesFor(group)] : []).map(
    ({ drives, driveGB }): Design['arrays'][number] => {
      const disks = drives * hosts.length;
      return {
        id: 'array:0',
        isLarge: false,
        capacityMB: 0,
        disks,
        isFlash: true,
        controllers: 2,
        holds: 'machines',
        drivesMB: (disks * DRIVE_MB * driveGB) / DRIVE_GB,
      };
    },
  );
  const [design, { money }] = [{ workloads, pools, arrays, sites: 1, outside: 0 }, market];
  return (
    listPriceOf(design, market) +
    (isCluster ? money.projectHour * clusterHours(sites * hosts.length, money) : 0) +
    money.termYears * sumOf(upkeepLines(design, market), ({ perYear }) => perYear)
  );
};

/** `sites`: a cluster's hosts are repeated in this many sites. `min` and `max` limit its nodes. */
export type SizingRequirements = { storage: DesignStorage; sites?: number; min?: number; max?: number };

export const maxHosts = (
  { sites = 1, max = POOL_SERVERS.max }: SizingRequirements,
  { os }: HardwareMarket,
): number => Math.min(max, VERSIONS[os].nodes / sites);

/** Returns the cheapest hosts for the machines, in several clusters if one is not enough. */
export const sizeHostGroups = (
  machines: readonly WorkloadVm[],
  wanted: SizingRequirements,
  market: HardwareMarket,
): SizedHostGroup[] => {
  const { storage, min = storage === 'local' ? 1 : 2 } = wanted;
  const max = maxHosts(wanted, market);
  const cheapest = (own: readonly WorkloadVm[]): SizedHostGroup | null => {
    const fitting: { group: SizedHostGroup; price: number }[] = [];
    for (
      let count = Math.min(min, max);
      count <= max && count <= 2 * (fitting.at(0)?.group.hosts.length ?? max);
      count += 1
    ) {
      const group = sizeHosts(own, { count, isCluster: storage !== 'local' }, market);
      if (group) fitting.push({ group, price: priceOf(group, wanted, market) });
    }
    return fitting.toSorted((a, b) => a.price - b.price).at(0)?.group ?? null;
  };
  for (let parts = 1; parts <= machines.length; parts += 1) {
    const groups = divided(machines, parts).map(cheapest);
    if (groups.every((one) => one !== null)) return groups;
  }
  throw new Error('No host is large enough for one of the virtual machines.');
};
