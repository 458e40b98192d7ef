/** Which points of a backup store a disaster takes (R-2102, R-2104, R-2105). */
import type { StoreProtection } from './stores.ts';

/** `older`: all but the newest. */
export type PointsTaken = 'none' | 'newest' | 'older' | 'all';

/** The newest point of an offline store is still plugged in, and so is as exposed as an online one. */
export const TAKEN_BY_ATTACK: Record<StoreProtection, PointsTaken> = {
  online: 'all',
  offline: 'newest',
  immutable: 'none',
};

/**
 * Returns what the destruction of a site takes, which no protection prevents. `hasStore`: the store stands there, or its
 * media are kept there. `hasMachines`: its machines are there, and with them the medium that is plugged in.
 */
export const takenWithSite = (
  protection: StoreProtection,
  { hasStore, hasMachines }: { hasStore: boolean; hasMachines: boolean },
): PointsTaken => {
  if (protection !== 'offline') return hasStore ? 'all' : 'none';
  if (hasStore) return hasMachines ? 'all' : 'older';
  return hasMachines ? 'newest' : 'none';
};
