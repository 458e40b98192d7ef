/** The datacenters that the app can always open again: that of a first visit, and those of the questions. */
import first from 'virtual:first-datacenter';
import type { Scenario } from '../../domain/scenario.ts';
import { questionFile, questionNamed, type Question } from '../../features/questions/questions.ts';
import { parseScenario } from '../../scenario/parse.ts';

export const scenarioOf = (question: Question): Scenario => {
  const read = parseScenario(questionFile(question));
  if (!read.ok) throw new Error(read.problems[0].reason);
  return read.scenario;
};

/** False for a datacenter that the user changed, even if it still has its name. */
export const isBundled = (scenario: Scenario): boolean => {
  const question = questionNamed(scenario.name);
  return JSON.stringify(scenario) === JSON.stringify(question ? scenarioOf(question) : first);
};
