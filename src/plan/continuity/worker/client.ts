/** Runs the tasks of Continuity in the pool. */
import { asking } from '../../../lib/workers/shared-pool.ts';
import type { Continuity, PlayContinuity } from '../model/table.ts';
import type { ContinuityTasks } from './tasks.ts';

export const askContinuity = asking<ContinuityTasks>('continuity');

export const playContinuity: PlayContinuity = (job, watch = {}) => {
  let latest: Continuity | null = null;
  const onProgress = (table: Continuity | undefined) => {
    if (table) watch.onProgress?.(table);
    latest = table ?? latest;
  };
  return askContinuity('continuityOf', [job], { ...watch, onProgress }).catch((error: unknown) => {
    if (watch.signal?.aborted) return latest;
    throw error;
  });
};
