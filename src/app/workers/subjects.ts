/** All tasks of the pool, by the name that each subject's `client.ts` uses. A worker loads a subject when it is first asked. */
import type { Subjects } from '../../lib/workers/service.ts';

export const SUBJECTS: Subjects = {
  files: async () => (await import('../../replay/files/tasks.ts')).fileTasks,
  neutralNames: async () => (await import('../../replay/files/neutral/tasks.ts')).neutralNameTasks,
  whatIf: async () => (await import('../../analysis/what-if/tasks.ts')).createWhatIfTasks(),
  risks: async () => (await import('../../analysis/risks/tasks.ts')).createRiskTasks(),
  watch: async () => (await import('../../analysis/risks/watch/tasks.ts')).createWatchTasks(),
  cost: async () => (await import('../../analysis/cost/tasks.ts')).costTasks,
  averages: async () => (await import('../../analysis/cost/averages/tasks.ts')).averageTasks,
  facts: async () => (await import('../../analysis/cost/facts/tasks.ts')).factTasks,
  years: async () => (await import('../../analysis/years/tasks.ts')).createYearTasks(),
  inventory: async () => (await import('../../import/inventory/tasks.ts')).inventoryTasks,
  assessment: async () => (await import('../../import/assessment/tasks.ts')).assessmentTasks,
  story: async () => (await import('../../learn/story/tasks.ts')).storyTasks,
  trainer: async () => (await import('../../learn/trainer/tasks.ts')).trainerTasks,
};
