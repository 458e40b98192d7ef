/** Runs the tasks of Options in the pool. */
import { asking } from '../../../lib/workers/shared-pool.ts';
import type { factTasks } from './questions/tasks.ts';
import type { optionTasks } from './tasks.ts';

export const askOptions = asking<typeof optionTasks>('options');
export const askFacts = asking<typeof factTasks>('facts');
