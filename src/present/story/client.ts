import { asking } from '../../lib/workers/shared-pool.ts';
import type { storyTasks } from './tasks.ts';

export const askStory = asking<typeof storyTasks>('story');
