/** The datacenter that a first visit opens. The build reads and checks it with the app's own reader, and calculates its figures. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';
import type { KnownAnswer } from '../src/client/use-current.ts';
import type { Scenario } from '../src/domain/scenario.ts';
import { answer } from '../src/engine/answers/queries.ts';
import { createEngine } from '../src/engine/engine.ts';
import { parseScenarioText } from '../src/scenario/parse.ts';

const answersOf = (scenario: Scenario): KnownAnswer[] => {
  const engine = createEngine(scenario);
  const params = { cluster: Object.values(engine.world.clusters)[0].id };
  return [
    { name: 'cost', options: {}, answer: answer(engine, 'cost', {}) },
    { name: 'tolerance', options: { params }, answer: answer(engine, 'tolerance', params)! },
  ];
};

export function firstDatacenter(): Plugin {
  const name = 'virtual:first-datacenter';
  const file = fileURLToPath(new URL('../public/datacenters/reference.json', import.meta.url));
  return {
    name: 'first-datacenter',
    resolveId: (id) => (id === name ? `\0${name}` : undefined),
    load(id) {
      if (id !== `\0${name}`) return undefined;
      this.addWatchFile(file);
      const read = parseScenarioText(readFileSync(file, 'utf8'));
      if (!read.ok)
        throw new Error(read.problems.map(({ field, reason }) => `${field} ${reason}`).join('\n'));
      return `export default ${JSON.stringify(read.scenario)};
export const answers = ${JSON.stringify(answersOf(read.scenario))};`;
    },
  };
}
