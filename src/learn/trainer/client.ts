import { asking } from '../../lib/workers/shared-pool.ts';
import type { trainerTasks } from './tasks.ts';

export const askTrainer = asking<typeof trainerTasks>('trainer');
