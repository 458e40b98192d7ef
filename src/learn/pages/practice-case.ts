/**
 * Turns a case of the quorum practice into a datacenter to open. Its steps run only once the learner has predicted the
 * outcome.
 */
import { idOfCase, type CaseKey, type GeneratedCase } from '../model/practice.ts';
import { scenarioOfCase } from '../practice/case-file.ts';
import { drawCase } from '../practice/draw-case.ts';
import type { ExerciseStart } from '../../console/datacenters/exercises.ts';

export const caseToBegin = (
  key: CaseKey,
  guess: number | null,
  drawn: GeneratedCase = drawCase(key),
): ExerciseStart => {
  const scenario = scenarioOfCase(
    drawn,
    drawn.shown.steps.map(({ hosts }) => hosts),
  );
  return {
    scenario: guess === null ? { ...scenario, orders: [] } : scenario,
    exercise: { kind: 'lesson', id: idOfCase(key), place: { step: 0, since: 0, guess, answers: [] } },
  };
};
