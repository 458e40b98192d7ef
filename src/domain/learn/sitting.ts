import type { Scenario } from '../scenario.ts';
import { newAttempt } from './attempt.ts';
import { scenarioOf, type Drill } from './drill.ts';
import type { Sitting } from './exercise.ts';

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
