/** Calculates the averages in the pool. */
import { asking } from '../../../../lib/workers/shared-pool.ts';
import type { PlanCost } from '../../../../simulation/domain/business-figures/planning.ts';
import type { averageTasks } from './tasks.ts';

const askAverages = asking<typeof averageTasks>('averages');

export const planCost: PlanCost = (state, watch) => askAverages('plan', [state, watch?.isAlone], watch);
