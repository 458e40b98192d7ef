import { allocatedMB } from '../../../../simulation/domain/storage/array-capacity.ts';
import type { ArrayId } from '../../../../simulation/domain/ids.ts';
import type { Tables } from '../../datacenter-store.ts';
import { largestNewVolumeMB } from '../../../../simulation/domain/pools/layouts.ts';
import type { VolumeLayout } from '../../../../simulation/domain/pools/pool.ts';

/**
 * Returns the unallocated capacity of an array in MiB. For a pool, that is the largest new volume with this layout, or
 * with the default one.
 */
export const unallocatedIn = (
  { arrays, luns }: Pick<Tables, 'arrays' | 'luns'>,
  id: ArrayId,
  layout?: VolumeLayout,
): number => {
  const array = arrays.get(id);
  if (!array) return 0;
  const all = array.luns.flatMap((lun) => luns.get(lun) ?? []);
  return array.pool ? largestNewVolumeMB(array.pool, all, layout) : array.capacityMB - allocatedMB(all);
};
