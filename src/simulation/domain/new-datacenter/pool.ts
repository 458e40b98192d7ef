/** The form's settings for Storage Spaces Direct, and the values derived from them. */
import { witnessKind } from '../clusters/quorum.ts';
import { minDrives, POOL_SERVERS, usablePoolMB, defaultResiliency, whyNotOffered } from '../pools/layouts.ts';
import type { PoolHardware, Resiliency } from '../pools/pool.ts';
import { LUN_SIZES } from '../storage/volume-limits.ts';
import { can } from '../versions/versions.ts';
import type { FormValues } from './values.ts';

export type PoolValues = Pick<PoolHardware, 'media' | 'drives' | 'driveGB'> & { resiliency: Resiliency };

export const POOL_OFFERS = {
  drives: [2, 3, 4, 6, 8, 12, 16, 24],
  driveGB: [960, 1_920, 3_840, 7_680, 15_360],
};

export const defaultPool = (hosts: number): PoolValues => ({
  media: 'flash',
  drives: 4,
  driveGB: 3_840,
  resiliency: defaultResiliency(hosts),
});

export const mayHavePool = ({ os, secondSite }: FormValues): boolean =>
  can(os, 'storagePools') && secondSite !== 'synchronous' && secondSite !== 'asynchronous';

/** The form gives hard disks a cache. */
const minDrivesOf = ({ media }: PoolValues): number => minDrives(media === 'hardDisks');

/**
 * Adapts the values to a pool, which has at most 16 servers and no witness disk. A resiliency left at its default
 * follows the number of hosts.
 */
export const forPool = (next: FormValues, pool: PoolValues, before: FormValues): FormValues => {
  const hosts = Math.min(next.hosts, POOL_SERVERS.max);
  const follows = pool === before.pool && pool.resiliency === defaultResiliency(before.hosts);
  const drives = Math.max(pool.drives, minDrivesOf(pool));
  const isKept = !follows && whyNotOffered(pool.resiliency, { servers: hosts, drives, os: next.os }) === null;
  return {
    ...next,
    hosts,
    quorum: witnessKind(next.quorum) === 'disk' ? 'NCM' : next.quorum,
    pool: { ...pool, drives, resiliency: isKept ? pool.resiliency : defaultResiliency(hosts) },
  };
};

/** One volume for each server, as Microsoft advises. Together they take all but the reserve. */
export const volumesOfPool = (hosts: number, { resiliency, ...drives }: PoolValues) => {
  const sizeGB = Math.floor(usablePoolMB(resiliency, hosts, drives) / hosts / 1_024);
  const sizeMB = Math.min(LUN_SIZES.max, sizeGB * 1_024);
  return Array.from({ length: hosts }, (_, i) => ({ name: `Volume${i + 1}`, sizeMB, resiliency }));
};
