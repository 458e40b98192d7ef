/** Runs the tasks of the table in the pool. */
import type { TableTasks } from './tasks.ts';
import { asking } from '../../../../lib/workers/shared-pool.ts';

export const askTable = asking<TableTasks>('table');
