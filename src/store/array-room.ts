import { allocatedMB } from '../domain/storage/array-capacity.ts';
import type { ArrayId } from '../domain/ids.ts';
import type { Tables } from './datacenter-store.ts';

/** The part of an array that no LUN takes, MiB. */
export const unallocatedIn = ({ arrays, luns }: Pick<Tables, 'arrays' | 'luns'>, id: ArrayId): number => {
  const array = arrays.get(id);
  return array ? array.capacityMB - allocatedMB(array.luns.flatMap((lun) => luns.get(lun) ?? [])) : 0;
};
