/** The answers that the Overview needs for its figures, at the first instant of a datacenter. */
import type { KnownAnswer } from '../src/console/api-hooks/use-current.ts';
import type { Scenario } from '../src/simulation/domain/scenario.ts';
import { answer } from '../src/simulation/engine/answers/queries.ts';
import { createEngine } from '../src/simulation/engine/engine.ts';

export const answersOf = (scenario: Scenario): KnownAnswer[] => {
  const engine = createEngine(scenario);
  const params = { cluster: Object.values(engine.world.clusters)[0].id };
  return [
    { name: 'businessImpact', options: {}, answer: answer(engine, 'businessImpact', {}) },
    { name: 'work', options: {}, answer: answer(engine, 'work', {}) },
    { name: 'tolerance', options: { params }, answer: answer(engine, 'tolerance', params)! },
  ];
};
