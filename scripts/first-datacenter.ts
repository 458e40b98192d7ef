/**
 * What the build prepares from the samples, with the app's own reader and engine: the datacenter that a first visit opens,
 * with its figures, and the sketches for File, Open.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { type Plugin, runnerImport } from 'vite';
import { parseScenarioText } from '../src/scenario/parse.ts';
import type * as FirstAnswers from './first-answers.ts';
import type * as Sketches from './sample-sketches.ts';

/**
 * By its address, or Vite would bundle the engine into its configuration at every start, which takes seconds. Node 20 cannot
 * load TypeScript itself.
 */
const loadScript = async <Module>(file: string): Promise<Module> => {
  const url = new URL(file, import.meta.url);
  return process.features.typescript
    ? ((await import(url.href)) as Module)
    : (await runnerImport<Module>(fileURLToPath(url))).module;
};

export function sampleSketches(): Plugin {
  const name = 'virtual:sample-sketches';
  return {
    name: 'sample-sketches',
    resolveId: (id) => (id === name ? `\0${name}` : undefined),
    async load(id) {
      if (id !== `\0${name}`) return undefined;
      const script = await loadScript<typeof Sketches>('sample-sketches.ts');
      return `export default ${JSON.stringify(script.sampleSketches())};`;
    },
  };
}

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
      const { answersOf } = await loadScript<typeof FirstAnswers>('first-answers.ts');
      return `export default ${JSON.stringify(read.scenario)};
export const answers = ${JSON.stringify(answersOf(read.scenario))};`;
    },
  };
}
