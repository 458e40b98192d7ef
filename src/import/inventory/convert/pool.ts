/**
 * Storage on drives inside the hosts that is not simulated: vSAN or Storage Spaces Direct, where `real-pool.ts` makes no
 * pool. Its volumes get an array that stands for the pool, and evidence that keeps its loss from being played.
 */
import type { InventoryVolume } from '../inventory.ts';
import type { Context } from './machines.ts';
import type { Part } from './parts.ts';

const TITLES = { s2d: 'Storage Spaces Direct', vsan: 'vSAN' } as const;

export type PoolKind = keyof typeof TITLES;

/** `volume` is undefined for an assumed one. */
export const poolOf = ({ group }: Part, volume: InventoryVolume | undefined): PoolKind | null =>
  volume?.kind === 'vsan'
    ? 'vsan'
    : group.cluster?.storageSpacesDirect && volume?.kind !== 'smb'
      ? 's2d'
      : null;

/** Returns the name of the array that stands for a pool. */
export const addPool = (
  kind: PoolKind,
  { name: cluster, hosts }: Part,
  take: (title: string) => string,
  { notes }: Context,
): string => {
  const array = take(TITLES[kind]);
  notes.find('pool', `${cluster}: ${TITLES[kind]}`);
  notes.assume(kind, { cluster });
  notes.show({ topic: 'pool', cluster, array });
  const ill = hosts.filter(({ given }) => given?.drives.some(({ isHealthy }) => isHealthy === false));
  for (const { name } of ill) notes.show({ topic: 'drive-unhealthy', cluster, hosts: [name] });
  for (const { name } of ill) notes.find('drive-unhealthy', name);
  return array;
};
