import type { Scenario } from '../../simulation/domain/scenario.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { newAttempt } from '../../simulation/domain/exercise/attempt.ts';
import { attemptScenarioOf, type Drill } from '../../simulation/domain/exercise/drill.ts';
import type { DrillSession } from '../../simulation/domain/exercise/exercise.ts';
import { SCORING, type DrillResult } from './result.ts';

/** Returns the scenario and session for a new attempt. Each `turn` uses the next variant. */
export const newDrillSession = (
  drill: Drill,
  id: string | null,
  turn: number,
): { scenario: Scenario; exercise: DrillSession } => {
  const variant = turn % drill.variants.length;
  const attempt = newAttempt(variant);
  return {
    scenario: attemptScenarioOf(drill, variant),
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

export const finishedSession = (session: DrillSession, finishedAt: SimMs): DrillSession => ({
  ...session,
  scoring: SCORING,
  attempt: { ...session.attempt, finishedAt },
});

/** Returns the scenario and session in which a trainer reviews a learner's finished attempt. */
export const drillSessionOfResult = (
  drill: Drill,
  { learner, attempt, score, scoring }: DrillResult,
): ReturnType<typeof newDrillSession> => {
  const { scenario, exercise } = newDrillSession(drill, null, attempt.variant);
  return {
    scenario,
    exercise: { ...exercise, attempt, isStarted: true, learner, scoring, recordedScore: score },
  };
};
