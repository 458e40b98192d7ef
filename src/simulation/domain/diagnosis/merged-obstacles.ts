/**
 * Merges obstacles that one sentence can describe. Described separately, the first would seem to affect only some of
 * the machines.
 */
import type { Obstacle } from '../diagnosis.ts';
import type { LunId } from '../ids.ts';

/** `luns`: all volumes that are offline. `isMinimum`: some machines need more. */
export type MergedObstacleFields = { luns?: LunId[]; isMinimum?: true };

const isOffline = (it: Obstacle): it is Obstacle & { lun: LunId } =>
  (it.kind === 'pool' && it.why === 'copies') || (it.kind === 'lun' && it.owner !== undefined);

export const obstacleKey = (it: Obstacle): string =>
  JSON.stringify({
    ...it,
    ramMB: undefined,
    needMB: undefined,
    ...(isOffline(it) && { lun: undefined }),
  });

const needOf = (it: Obstacle): number => ('needMB' in it ? it.needMB : 0);

/** Merges obstacles that have the same `obstacleKey`. */
export const mergeObstacles = (all: readonly Obstacle[]): Obstacle & MergedObstacleFields => {
  const [smallest] = all.toSorted((a, b) => needOf(a) - needOf(b));
  const luns = [...new Set(all.flatMap((it) => (isOffline(it) ? it.lun : [])))].sort();
  return {
    ...smallest,
    ...(luns.length > 1 && { luns }),
    ...(all.some((it) => needOf(it) > needOf(smallest)) && { isMinimum: true }),
  };
};
