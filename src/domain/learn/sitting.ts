import type { Scenario } from '../scenario.ts';
import { newAttempt } from './attempt.ts';
import { scenarioOf, type Drill } from './drill.ts';
import type { Sitting } from './exercise.ts';
import type { Result } from './result.ts';

/** What is opened for a new attempt. Each `turn` has the next variant. */
export const newSitting = (
  drill: Drill,
  id: string | null,
  turn: number,
): { scenario: Scenario; exercise: Sitting } => {
  const variant = turn % drill.variants.length;
  const attempt = newAttempt(variant);
  return {
    scenario: scenarioOf(drill, variant),
    exercise: {
      kind: 'drill',
      id,
      drill,
      turn,
      attempt,
      isStarted: false,

      showsSolution: false,
    },
  };
};

/** What is opened for a trainer to look at a learner's finished attempt. */
export const resultSitting = (drill: Drill, { learner, attempt }: Result): ReturnType<typeof newSitting> => {
  const { scenario, exercise } = newSitting(drill, null, attempt.variant);
  return { scenario, exercise: { ...exercise, attempt, isStarted: true, learner } };
};
