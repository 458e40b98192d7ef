/**
 * The kinds of resiliency with their requirements, costs and fault tolerance (R-1501), and the space of a pool
 * (R-1502).
 */
import { sumOf } from '../../../lib/format/numbers.ts';
import { OS_NAMES, type ClusterOs } from '../versions/cluster-os.ts';
import { can, versionWith } from '../versions/versions.ts';
import type { Media, PoolHardware, ReadPool, ReadServer, Resiliency, VolumeLayout } from './pool.ts';

export const POOL_SERVERS = { min: 2, max: 16 };
/**
 * Drives per server. `min` is the minimum of Azure Local, and `defaultValue` that of Windows Server and of every pool
 * with a cache.
 */
export const POOL_DRIVES = { min: 2, defaultValue: 4, max: 64 };

export const minDrives = (hasCache: boolean): number =>
  hasCache ? POOL_DRIVES.defaultValue : POOL_DRIVES.min;

/** Our estimates; Microsoft publishes no rate. */
export const REPAIR_MBS: Record<Media, number> = { flash: 500, hardDisks: 120 };

/** `servers`: how many servers each part is spread over, and so the minimum. `survives`: how many may be affected. */
type Layout = { label: string; servers: number; survives: number; isNested?: true };

export const LAYOUTS: Record<Resiliency, Layout> = {
  twoWayMirror: { label: 'Two-way mirror', servers: 2, survives: 1 },
  threeWayMirror: { label: 'Three-way mirror', servers: 3, survives: 2 },
  dualParity: { label: 'Dual parity', servers: 4, survives: 2 },
  mirrorAcceleratedParity: { label: 'Mirror-accelerated parity', servers: 4, survives: 2 },
  nestedMirror: { label: 'Nested two-way mirror', servers: 2, survives: 1, isNested: true },
  nestedParity: { label: 'Nested mirror-accelerated parity', servers: 2, survives: 1, isNested: true },
};

export const RESILIENCIES = Object.keys(LAYOUTS) as [Resiliency, ...Resiliency[]];

export const defaultResiliency = (servers: number): Resiliency =>
  servers > 2 ? 'threeWayMirror' : 'twoWayMirror';

/** Returns why a pool cannot have a resiliency, as a clause after its label; null if it can. */
export const whyNotOffered = (
  resiliency: Resiliency,
  { servers, drives, os }: { servers: number; drives: number; os: ClusterOs },
): string | null => {
  const { servers: min, isNested } = LAYOUTS[resiliency];
  if (isNested && servers !== min) return `needs exactly 2 servers, and the pool has ${servers}`;
  if (isNested && !can(os, 'nestedResiliency'))
    return `needs ${OS_NAMES[versionWith('nestedResiliency')]} or later`;
  // Microsoft's figures for nesting begin at four drives. With two, a server could not rebuild its second copy.
  if (isNested && drives < POOL_DRIVES.defaultValue)
    return `is simulated only with at least ${POOL_DRIVES.defaultValue} drives in each server, and the pool has ${drives}`;
  return servers < min ? `needs at least ${min} servers, and the pool has ${servers}` : null;
};

/** The part of a mirror-accelerated volume that is mirrored. */
const MIRRORED = 0.1;

/**
 * Returns the footprint of dual parity. Larger pools use wider stripes, and local reconstruction codes from 9 servers
 * with flash and 12 with hard disks.
 */
const dualParity = (servers: number, media: Media): number => {
  if (media === 'flash' && servers >= 9) return servers === 16 ? 15 / 12 : 8 / 6;
  if (servers >= 12) return 11 / 8;
  return servers >= 7 ? 6 / 4 : 4 / 2;
};

/** Single parity inside each of the two servers, over at most seven drives. */
const nestedParity = (drives: number): number => (2 * Math.min(7, drives)) / (Math.min(7, drives) - 1);

export const volumeLayoutOf = (
  resiliency: Resiliency,
  servers: number,
  { media, drives }: Pick<PoolHardware, 'media' | 'drives'>,
): VolumeLayout => {
  const footprints: Record<Resiliency, number> = {
    twoWayMirror: 2,
    threeWayMirror: 3,
    dualParity: dualParity(servers, media),
    mirrorAcceleratedParity: MIRRORED * 3 + (1 - MIRRORED) * dualParity(servers, media),
    nestedMirror: 4,
    nestedParity: MIRRORED * 4 + (1 - MIRRORED) * nestedParity(drives),
  };
  return { resiliency, footprint: footprints[resiliency] };
};

/** MiB in a million bytes. */
export const MIB_PER_MB = 1e6 / 1_048_576;

export const driveMB = ({ driveGB }: Pick<PoolHardware, 'driveGB'>): number => driveGB * 1_000 * MIB_PER_MB;

/** The space that Microsoft advises to leave unallocated: one drive for each server, at most four. */
export const reserveMB = (servers: number, pool: Pick<PoolHardware, 'driveGB'>): number =>
  Math.min(4, servers) * driveMB(pool);

/** Returns the total volume size that a new pool can hold while keeping its reserve. */
export const usablePoolMB = (
  resiliency: Resiliency,
  servers: number,
  pool: Pick<PoolHardware, 'media' | 'drives' | 'driveGB'>,
): number =>
  (servers * pool.drives * driveMB(pool) - reserveMB(servers, pool)) /
  volumeLayoutOf(resiliency, servers, pool).footprint;

/** The capacity drives of a server that are not retired. A server that is away keeps its drives. */
export const drivesInUse = ({ drives, out }: ReadServer): number =>
  drives - out.filter(({ why, isRetired }) => isRetired && why !== 'cacheFailed').length;

/** A volume with the fields that decide its space. */
export type SizedVolume = { readonly sizeMB: number; readonly inPool?: VolumeLayout | undefined };

export const footprintMB = ({ sizeMB, inPool }: SizedVolume): number => sizeMB * inPool!.footprint;

/**
 * The space that volumes can use. Each part lies on `width` different servers, so a server that is much larger than the
 * others cannot be filled, and with as many servers as copies the smallest one decides.
 */
const spaceMB = (pool: ReadPool, width: number): number => {
  const sizes = pool.servers.map(drivesInUse).toSorted((a, b) => b - a);
  const without = (largest: number) => (sumOf(sizes.slice(largest), (it) => it) * width) / (width - largest);
  return Math.min(...Array.from({ length: width }, (_, largest) => without(largest))) * driveMB(pool);
};

/** The space that no volume takes. Below zero, the data of retired drives has no room. */
export const freeMB = (pool: ReadPool, volumes: readonly SizedVolume[]): number => {
  const width = Math.max(2, ...volumes.map(({ inPool }) => LAYOUTS[inPool!.resiliency].servers));
  return spaceMB(pool, width) - sumOf(volumes, footprintMB) - pool.fillMB;
};

/** The size of a pool and its allocated space, as Windows reports them. */
export const poolMB = (pool: ReadPool): number => sumOf(pool.servers, drivesInUse) * driveMB(pool);
export const poolAllocatedMB = (pool: ReadPool, volumes: readonly SizedVolume[]): number =>
  sumOf(volumes, footprintMB) + pool.fillMB;

/** R-1514: the default of ThinProvisioningAlertThresholds, which counts fixed volumes as well. */
export const ALERT_PERCENT = 70;

export const isOverThreshold = (pool: ReadPool, volumes: readonly SizedVolume[]): boolean =>
  poolAllocatedMB(pool, volumes) * 100 > poolMB(pool) * ALERT_PERCENT;

/** The largest volume that fits beside the others. */
export const largestNewVolumeMB = (
  pool: ReadPool,
  volumes: readonly SizedVolume[],
  layout?: VolumeLayout,
): number => {
  const { length } = pool.servers;
  const inPool = layout ?? volumeLayoutOf(defaultResiliency(length), length, pool);
  return Math.max(0, Math.floor(freeMB(pool, [...volumes, { sizeMB: 0, inPool }]) / inPool.footprint));
};

/** What a capacity drive adds to the throughput of a pool; our estimates, for hard disks with their cache. */
export const DRIVE_RATES: Record<Media, { writeMBs: number; readMBs: number; iops: number }> = {
  flash: { writeMBs: 150, readMBs: 500, iops: 15_000 },
  hardDisks: { writeMBs: 50, readMBs: 120, iops: 2_000 },
};
