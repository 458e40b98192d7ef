/** The threads of `weak-points` and `years`. */
import { threadsOf } from './thread-pool.ts';

export const withThreads = threadsOf(import.meta.url, {
  risks: async () => (await import('../plan/risks/worker/tasks.ts')).createRiskTasks(),
  years: async () => (await import('../plan/years/worker/tasks.ts')).createYearTasks(),
});
