/** Reads and converts inventories in the pool, because a large workbook takes seconds. */
import { asking } from '../../../lib/workers/shared-pool.ts';
import type { ImportQuestion, inventoryTasks } from './tasks.ts';

export const requestImport = (question: ImportQuestion, signal?: AbortSignal) =>
  asking<typeof inventoryTasks>('inventory')('answer', [question], { signal });
