/** What the core and the parts run in workers. */
import type { Subjects } from '../../lib/workers/service.ts';
import type { WorkerAdditions } from '../../simulation/worker/environment.ts';

/** All tasks of the pool, by the name that each subject's `client.ts` uses. A worker loads a subject when it is first asked. */
export const SUBJECTS: Subjects = {
  files: async () => (await import('../../simulation/replay/files/tasks.ts')).fileTasks,
  neutralNames: async () => (await import('../../simulation/replay/files/neutral/tasks.ts')).neutralNameTasks,
  whatIf: async () => (await import('../../simulation/what-if/tasks.ts')).createWhatIfTasks(),
  risks: async () => (await import('../../plan/risks/worker/tasks.ts')).createRiskTasks(),
  watch: async () => (await import('../../plan/risks/worker/watch/tasks.ts')).createWatchTasks(),
  options: async () => (await import('../../plan/options/worker/tasks.ts')).optionTasks,
  table: async () => (await import('../../plan/risks/worker/table/tasks.ts')).tableTasks,
  watchTable: async () => (await import('../../plan/risks/worker/table/watch/tasks.ts')).createWatchTasks(),
  averages: async () => (await import('../../plan/years/worker/averages/tasks.ts')).averageTasks,
  facts: async () => (await import('../../plan/options/worker/questions/tasks.ts')).factTasks,
  years: async () => (await import('../../plan/years/worker/tasks.ts')).createYearTasks(),
  inventory: async () => (await import('../../plan/import/inventory/tasks.ts')).inventoryTasks,
  assessment: async () => (await import('../../plan/assessment/worker/tasks.ts')).assessmentTasks,
  story: async () => (await import('../../present/story/tasks.ts')).storyTasks,
  tabletop: async () => (await import('../../present/tabletop/worker/tasks.ts')).createTabletopTasks(),
  trainer: async () => (await import('../../learn/trainer/tasks.ts')).trainerTasks,
};

export const ADDITIONS: WorkerAdditions = {
  loadRepair: async () => (await import('../../simulation/replay/play/repairs/at-rest.ts')).repairedForm,
  loadDrills: () => import('../../learn/worker/drill/controller.ts'),
};

/** Resolves to the handler of the page's messages to the prompt. */
export const loadPrompt = async () =>
  (await import('../../powershell/worker/serve.ts')).serveShell((message) => postMessage(message));
