/** Tells My datacenters about questions, lessons and learners. Each answer loads its own code. */
import type { FileHooks } from '../../console/datacenters/file-hooks.ts';

export const FILE_HOOKS: FileHooks = {
  bundledNamed: async (name) =>
    (await import('../questions/question-scenario.ts')).questionScenarioNamed(name),

  unfinishedTitleOf: async ({ id, place }) => {
    const [{ COURSE }, { RIGHT_ANSWER }] = await Promise.all([
      import('../model/course.ts'),
      import('../model/lesson.ts'),
    ]);
    return place.answers.includes(RIGHT_ANSWER) ? null : (COURSE.find((one) => one.id === id)?.title ?? null);
  },

  // Opening an unfinished drill removes its entry, so its learner would lose it.
  ownEntries: async (entries) => {
    if (!entries.some(({ unfinished }) => unfinished?.exercise.kind === 'drill')) return entries;
    const { isOfAnotherLearner, loadAgendas, useAgendas } = await import('./agenda/agenda-store.ts');
    await loadAgendas();
    return entries.filter(({ unfinished }) => {
      if (unfinished?.exercise.kind !== 'drill') return true;
      const { id, drill, turn } = unfinished.exercise;
      return !isOfAnotherLearner(useAgendas.getState(), { item: id ?? drill.identity, turn });
    });
  },
};
