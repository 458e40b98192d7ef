/**
 * Recognizes the datacenters that ship with the app and so can always be reopened: the initial one, the samples, and
 * those of the questions.
 */
import first from 'virtual:first-datacenter';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { questionFile, questionNamed, type Question } from '../../learn/questions/questions.ts';
import { DATACENTERS, fetchSample } from './datacenters.ts';

/** The parser brings the engine into the page, and the first datacenter is recognized without it. */
const loadParser = () => import('../../simulation/scenario/parse.ts');

export const loadQuestionScenario = async (question: Question): Promise<Scenario> => {
  const read = (await loadParser()).parseScenario(questionFile(question));
  if (!read.ok) throw new Error(read.problems[0].reason);
  return read.scenario;
};

const bundledNamed = async (name: string, base: URL): Promise<Scenario | null> => {
  if (name === first.name) return first;
  const question = questionNamed(name);
  if (question) return loadQuestionScenario(question);
  const sample = DATACENTERS.find((one) => one.name === name);
  const read =
    sample && (await loadParser()).parseScenarioText(await (await fetchSample(sample.file, base)).text());
  return read?.ok ? read.scenario : null;
};

/** False for a datacenter that the user changed, even if it still has its name. Rejects if a sample cannot be loaded. */
export const isBundled = async (scenario: Scenario, base: URL): Promise<boolean> =>
  JSON.stringify(scenario) === JSON.stringify(await bundledNamed(scenario.name, base));
