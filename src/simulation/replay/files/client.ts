/** Reads, writes and checks files in the pool, because a large one takes seconds. */
import { asking } from '../../../lib/workers/shared-pool.ts';
import type { neutralNameTasks } from './neutral/tasks.ts';
import type { fileTasks } from './tasks.ts';

export const askFiles = asking<typeof fileTasks>('files');
export const askNeutralNames = asking<typeof neutralNameTasks>('neutralNames');
