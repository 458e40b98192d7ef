/** Prepares the sketches of the samples during the build, so that File, Open needs neither their files nor an engine. */
import { fileURLToPath } from 'node:url';
import { type Plugin, runnerImport } from 'vite';
import type * as Sketches from './sketches-of-samples.ts';

const SKETCHES = fileURLToPath(new URL('sketches-of-samples.ts', import.meta.url));

export function sampleSketches(): Plugin {
  const name = 'virtual:sample-sketches';
  return {
    name: 'sample-sketches',
    resolveId: (id) => (id === name ? `\0${name}` : undefined),
    async load(id) {
      if (id !== `\0${name}`) return undefined;
      // The code of the picture reaches files with JSX, which Node cannot load itself.
      const { module } = await runnerImport<typeof Sketches>(SKETCHES);
      return `export default ${JSON.stringify(module.sketchesOfSamples())};`;
    },
  };
}
