/**
 * Loads the history that a case names: a file of `histories/`, a folder of `scenarios/`, a case found by the sweep, a
 * sample, `drill/ID`, `lesson/ID`, `import/FILE` or `practice/LEVEL/NUMBER`.
 */
import { existsSync, readFileSync } from 'node:fs';
import { caseToBegin } from '../../../learn/pages/practice-case.ts';
import type { Exercise } from '../../../simulation/domain/exercise/exercise.ts';
import { newDrillSession } from '../../../learn/model/drill-session.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { convert } from '../../../plan/import/inventory/convert/convert.ts';
import { readInventory } from '../../../plan/import/inventory/forms/read-inventory.ts';
import { SUGGESTED } from '../../../plan/import/inventory/review.ts';
import { readDrill } from '../../../learn/drill/read.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';

const jsonIn = (path: string) => JSON.parse(readFileSync(path, 'utf8')) as object;

export const inventory = (name: string) =>
  new File([readFileSync(`src/plan/import/inventory/forms/testing/recorded/${name}`, 'utf8')], name);

const scenarioOf = (file: object): Scenario => {
  const read = parseScenario({ ...file, expect: [] });
  if (!read.ok) throw new Error(read.problems[0].reason);
  return read.scenario;
};

export const historyNamed = async (name: string): Promise<{ scenario: Scenario; exercise?: Exercise }> => {
  const [kind, id, number] = name.split('/');
  if (kind === 'import')
    return {
      scenario: scenarioOf(
        convert(await readInventory([{ name: id, content: inventory(id) }]), SUGGESTED).file!,
      ),
    };
  if (kind === 'practice') return caseToBegin({ level: Number(id) as never, number: Number(number) }, null);
  if (kind === 'lesson')
    return {
      scenario: scenarioOf(jsonIn(`public/lessons/${id}.json`)),
      exercise: { kind, id, place: { step: 0, since: 0, guess: null, answers: [] } },
    };
  if (kind === 'drill') {
    const read = readDrill(jsonIn(`public/drills/${id}.json`));
    if (read.ok) return newDrillSession(read.drill, id, 0);
  }
  const path = [
    `src/testing/screens/panes/histories/${name}.json`,
    `scenarios/${name}/case.json`,
    `src/testing/sweep/found/${name}.json`,
    `public/datacenters/${name}.json`,
  ].find(existsSync);
  if (!path) throw new Error(`There is no history ${name}.`);
  return { scenario: scenarioOf(jsonIn(path)) };
};
