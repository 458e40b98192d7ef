/** The threads of `weak-points`, `recommend` and `years`. */
import { threadsOf } from './thread-pool.ts';

export const withThreads = threadsOf(import.meta.url, {
  risks: async () => (await import('../analysis/risks/tasks.ts')).createRiskTasks(),
  cost: async () => (await import('../analysis/cost/tasks.ts')).costTasks,
  years: async () => (await import('../analysis/years/tasks.ts')).createYearTasks(),
});
