/** The datacenter that a first visit opens. The build reads and checks it with the app's own reader, and calculates its figures. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';
import { parseScenarioText } from '../src/simulation/scenario/parse.ts';
import type * as FirstAnswers from './first-answers.ts';

const ANSWERS = new URL('first-answers.ts', import.meta.url);

/** By its address, or Vite would bundle the engine into its configuration at every start, which takes seconds. */
const loadAnswers = async () => (await import(ANSWERS.href)) as typeof FirstAnswers;

export function firstDatacenter(): Plugin {
  const name = 'virtual:first-datacenter';
  const file = fileURLToPath(new URL('../public/datacenters/reference.json', import.meta.url));
  return {
    name: 'first-datacenter',
    resolveId: (id) => (id === name ? `\0${name}` : undefined),
    async load(id) {
      if (id !== `\0${name}`) return undefined;
      this.addWatchFile(file);
      const read = parseScenarioText(readFileSync(file, 'utf8'));
      if (!read.ok)
        throw new Error(read.problems.map(({ field, reason }) => `${field} ${reason}`).join('\n'));
      const { answersOf } = await loadAnswers();
      return `export default ${JSON.stringify(read.scenario)};
export const answers = ${JSON.stringify(answersOf(read.scenario))};`;
    },
  };
}
