/** The capacity of a storage array for LUNs. */
import type { StorageArray } from '../records/hardware.ts';

/** Sizes of disks that were sold for arrays around 2008, in GB (10^9 bytes). */
const DISK_SIZES_GB = [300, 450, 600, 1_000, 2_000];
const MIB_PER_GB = 1_000_000_000 / 1_048_576;
/** Our assumption: an array is sized so that its first LUNs take at most this fraction of it. */
const FIRST_USE = 0.75;

type Layout = Pick<StorageArray, 'disks' | 'raid'>;

const dataDisks = ({ disks, raid }: Layout): number =>
  Math.max(1, raid === 'RAID-10' ? Math.floor(disks / 2) : disks - (raid === 'RAID-5' ? 1 : 2));

/** Returns the capacity of an array whose file sets none, MiB, with the smallest disks that leave a quarter of it free. */
export const defaultCapacityMB = (layout: Layout, allocatedMB: number): number => {
  const neededMB = Math.ceil(allocatedMB / FIRST_USE);
  const capacities = DISK_SIZES_GB.map((size) => Math.floor(size * MIB_PER_GB * dataDisks(layout)));
  return capacities.find((capacity) => capacity >= neededMB) ?? neededMB;
};

/**
 * Returns the space that these LUNs take on their array, MiB. A LUN takes its whole size, however little is written to
 * it.
 */
export const allocatedMB = (luns: readonly { sizeMB: number }[]): number =>
  luns.reduce((sum, { sizeMB }) => sum + sizeMB, 0);

/** A model such as "3 x PowerVault MD3000i" stands for several arrays that work as one. */
export const unitsInModel = (model: string): number =>
  Number(/^([1-9]\d{0,2}) x (?=PowerVault|EMC|All-flash|Hybrid)/.exec(model)?.[1] ?? 1);
