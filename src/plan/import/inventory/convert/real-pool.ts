/**
 * Builds the pool of a cluster with Storage Spaces Direct, or the pool that would replace its vSAN. A simulated pool
 * starts healthy, with identical servers. That would be too optimistic for other clusters, so they keep the stand-in of
 * `pool.ts`.
 */
import {
  driveMB,
  LAYOUTS,
  volumeLayoutOf,
  minDrives,
  MIB_PER_MB,
  POOL_DRIVES,
  POOL_SERVERS,
  defaultResiliency,
  whyNotOffered,
} from '../../../../simulation/domain/pools/layouts.ts';
import type { PoolHardware, Resiliency } from '../../../../simulation/domain/pools/pool.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { LIMITS } from '../../../../simulation/scenario/limits.ts';
import { pool as poolSchema } from '../../../../simulation/scenario/schema/pool-schema.ts';
import type { InventoryHost } from '../inventory.ts';
import type { ConversionContext } from './machines.ts';
import type { DatacenterPart } from './parts.ts';
import type { ConvertedLun } from './storage.ts';

type Drives = Pick<PoolHardware, 'media' | 'drives' | 'driveGB' | 'cacheDrives'>;

const DEFAULT_DRIVE_GB = 3_840;

/** Keyed by the setting's name and the number of failures that it tolerates. */
const RESILIENCY_OF: Partial<Record<string, Resiliency>> = {
  'mirror 1': 'twoWayMirror',
  'mirror 2': 'threeWayMirror',
  'mirror 3': 'nestedMirror',
  'parity 2': 'dualParity',
};

/** Whether the files give a volume's resiliency. A tiered volume has no setting of its own. */
const isKnown = ({ source }: ConvertedLun): boolean =>
  Boolean(
    source?.resiliency && (source.resiliency.tolerates !== null || !/^mirror$/i.test(source.resiliency.name)),
  );

const resiliencyOf = (
  lun: ConvertedLun,
  { hosts, os }: DatacenterPart,
  { drives }: Drives,
): Resiliency | null => {
  if (!isKnown(lun)) return defaultResiliency(hosts.length);
  const { name, tolerates } = lun.source!.resiliency!;
  const found = RESILIENCY_OF[`${name.toLowerCase()} ${tolerates}`];
  return found && whyNotOffered(found, { servers: hosts.length, drives, os }) === null ? found : null;
};

const isAlike = (all: readonly unknown[]): boolean => new Set(all.map((it) => JSON.stringify(it))).size === 1;

const drivesOf = (all: InventoryHost['drives']): Drives | null => {
  const capacity = all
    .filter(({ isCache }) => !isCache)
    .map(({ media, sizeMB }) => ({
      media: /^(hdd|3)$/i.test(media ?? '') ? ('hardDisks' as const) : ('flash' as const),
      driveGB: Math.round((sizeMB ?? 0) / MIB_PER_MB / 1_000),
    }));
  const cacheDrives = all.length - capacity.length;
  if (!isAlike(capacity) || all.some(({ isHealthy }) => isHealthy === false)) return null;
  if (cacheDrives === 1 || (cacheDrives === 0 && capacity[0].media === 'hardDisks')) return null;
  if (capacity.length < minDrives(cacheDrives > 0)) return null;
  return { ...capacity[0], drives: capacity.length, cacheDrives };
};

/** Assumes enough drives for three copies of the volumes, plus one. */
const assumedDrives = (luns: readonly ConvertedLun[], servers: number): Drives => {
  const needed =
    (3 * sumOf(luns, ({ lun }) => lun.sizeMB)) / servers / driveMB({ driveGB: DEFAULT_DRIVE_GB });
  const drives = Math.max(POOL_DRIVES.defaultValue, Math.ceil(needed) + 1);
  return { media: 'flash', drives, driveGB: DEFAULT_DRIVE_GB, cacheDrives: 0 };
};

/** Whether the nodes can form a complete pool. The copies on a node that is down or paused are stale. */
const hasAllServers = ({ group, hosts, os }: DatacenterPart): boolean =>
  can(os, 'storagePools') &&
  hosts.length >= POOL_SERVERS.min &&
  hosts.length <= POOL_SERVERS.max &&
  hosts.length === group.hosts.length &&
  hosts.every(({ source }) => source && !source.isUnlisted && (source.state ?? 'up') === 'up') &&
  new Set(hosts.flatMap(({ source }) => source?.site ?? [])).size < 2;

const isOfPool = ({ pool, lun, source }: ConvertedLun): boolean =>
  lun.kind === 'csv' &&
  (pool === 'vsan' || (pool === 's2d' && (source?.kind ?? 'csv') === 'csv' && source?.isHealthy !== false));

/**
 * Returns the cluster's pool, or null if its nodes and `luns` (all of them, including the witness disk) cannot form
 * one.
 */
export const realPoolOf = (
  part: DatacenterPart,
  luns: readonly ConvertedLun[],
  name: string,
  { notes }: ConversionContext,
) => {
  if (luns.length === 0 || luns.length > LIMITS.poolVolumes || !luns.every(isOfPool) || !hasAllServers(part))
    return null;
  const [{ name: cluster, hosts }, listed] = [part, part.hosts.map(({ source }) => source!.drives)];
  const isListed = listed.some(({ length }) => length > 0);
  const each = isListed ? listed.map(drivesOf) : [assumedDrives(luns, hosts.length)];
  const [drives] = each;
  if (drives === null || !isAlike(each)) return null;
  const resiliencies = luns.map((lun) => resiliencyOf(lun, part, drives));
  if (resiliencies.includes(null)) return null;
  const volumes = luns.map(({ lun }, i) => ({
    name: lun.name,
    sizeMB: lun.sizeMB,
    resiliency: resiliencies[i]!,
  }));
  const pool = { name, cluster, ...drives, volumes };
  const neededMB = sumOf(
    volumes,
    (it) => it.sizeMB * volumeLayoutOf(it.resiliency, hosts.length, drives).footprint,
  );
  if (neededMB > hosts.length * drives.drives * driveMB(drives) || !poolSchema.safeParse(pool).success)
    return null;

  if (luns[0].pool === 'vsan') {
    // For vSAN, drives and mirrors are a proposal, not a guess at the real hardware. Only a host's raw capacity is known.
    const rawMB = sumOf([...new Set(luns.map(({ source }) => source))], (it) => it?.sizeMB ?? 0);
    notes.assume('vsan', {
      cluster,
      ...(rawMB > 0 && { hasMB: Math.round(rawMB / hosts.length) }),
    });
    notes.find(
      'vsan-pool',
      `${cluster}: ${drives.drives} flash drives in each node, ${LAYOUTS[volumes[0].resiliency].label.toLowerCase()}`,
    );
    return pool;
  }
  if (!isListed || listed.flat().some(({ isHealthy }) => isHealthy === null))
    notes.assumeUntilConfirmed('pool-drives', { cluster });
  if (!isListed) notes.find('pool-assumed', `${cluster}: ${drives.drives} flash drives in each node`);
  const { label, servers: count } = LAYOUTS[defaultResiliency(hosts.length)];
  for (const { lun } of luns.filter((it) => !isKnown(it))) {
    notes.assumeUntilConfirmed('resiliency', { cluster, count });
    notes.find('pool-assumed', `${lun.name}: ${label.toLowerCase()}`);
  }
  return pool;
};
