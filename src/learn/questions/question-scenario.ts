/** The datacenter of a question. */
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { questionFile, questionNamed, type Question } from './questions.ts';

export const loadQuestionScenario = async (question: Question): Promise<Scenario> => {
  const { parseScenario } = await import('../../simulation/scenario/parse.ts');
  const read = parseScenario(questionFile(question));
  if (!read.ok) throw new Error(read.problems[0].reason);
  return read.scenario;
};

export const questionScenarioNamed = async (name: string): Promise<Scenario | null> => {
  const question = questionNamed(name);
  return question ? loadQuestionScenario(question) : null;
};
