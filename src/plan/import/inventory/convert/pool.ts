/**
 * Handles vSAN or Storage Spaces Direct for which `real-pool.ts` builds no simulated pool. The volumes get a stand-in
 * array, and evidence that keeps its loss from being simulated.
 */
import type { InventoryVolume } from '../inventory.ts';
import type { ConversionContext } from './machines.ts';
import type { DatacenterPart } from './parts.ts';

const TITLES = { s2d: 'Storage Spaces Direct', vsan: 'vSAN' } as const;

export type PoolKind = keyof typeof TITLES;

/** Returns the kind of pool that holds a volume, or null. An assumed `volume` is undefined. */
export const poolOf = ({ group }: DatacenterPart, volume: InventoryVolume | undefined): PoolKind | null =>
  volume?.kind === 'vsan'
    ? 'vsan'
    : group.cluster?.storageSpacesDirect && volume?.kind !== 'smb'
      ? 's2d'
      : null;

/** Records a pool, and returns the name of its stand-in array. */
export const addPool = (
  kind: PoolKind,
  { name: cluster, hosts }: DatacenterPart,
  take: (title: string) => string,
  { notes }: ConversionContext,
): string => {
  const array = take(TITLES[kind]);
  notes.find('pool', `${cluster}: ${TITLES[kind]}`);
  notes.assume(kind, { cluster });
  notes.show({ topic: 'pool', cluster, array });
  const unhealthy = hosts.filter(({ source }) => source?.drives.some(({ isHealthy }) => isHealthy === false));
  for (const { name } of unhealthy) notes.show({ topic: 'drive-unhealthy', cluster, hosts: [name] });
  for (const { name } of unhealthy) notes.find('drive-unhealthy', name);
  return array;
};
