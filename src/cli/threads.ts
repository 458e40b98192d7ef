/** The threads of `weak-points`, `recommend` and `years`. */
import { threadsOf } from './thread-pool.ts';

export const withThreads = threadsOf(import.meta.url, {
  risks: async () => (await import('../plan/risks/worker/tasks.ts')).createRiskTasks(),
  cost: async () => (await import('../plan/options/worker/tasks.ts')).costTasks,
  years: async () => (await import('../plan/years/worker/tasks.ts')).createYearTasks(),
});
