import { asking } from '../../../lib/workers/shared-pool.ts';
import type { createTabletopTasks } from './tasks.ts';

export const askTabletop = asking<ReturnType<typeof createTabletopTasks>>('tabletop');
