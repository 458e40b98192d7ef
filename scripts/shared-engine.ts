/**
 * Vite bundles each worker apart from the page, so the page would carry a second copy of the engine. This plugin makes the
 * page's few modules that run the engine into chunks of the worker's bundle, and lets the page import them from there.
 *
 * They bring their own copy of the domain, so the page must not compare their results with a constant by identity.
 */
import { basename, resolve } from 'node:path';
import { normalizePath, type Plugin } from 'vite';
import { addLicenses } from './licenses.ts';

const WORKER = 'engine.worker.ts';

export const RUN_IN_THE_PAGE = [
  'src/present/story/seekable-run.ts',
  'src/learn/lesson/progress.ts',
  'src/learn/practice/draw-case.ts',
  // These need no engine, but the page would carry the schemas and checks of files a second time.
  'src/simulation/scenario/parse.ts',
  'src/learn/drill/read.ts',
];

/** They save requests. A group takes along all that its module imports, unless an earlier group has it. */
const GROUPS = [
  { name: 'simulation', test: /app[\\/]workers[\\/]roles\.ts$/, priority: 3 },
  // Lets the prompt load the domain without the engine.
  {
    name: 'domain',
    test: /src[\\/](lib|simulation[\\/]domain)[\\/](?!parsing|tables)/,
    minShareCount: 2,
    priority: 2,
  },
  { name: 'actions-and-queries', test: /engine[\\/]actions-and-queries\.ts$/, priority: 1 },
];

export function sharedEngine(root: string): Plugin {
  const files = RUN_IN_THE_PAGE.map((file) => resolve(root, file));
  const chunkNames = Promise.withResolvers<string[]>();
  const modulesOfWorkers: string[] = [];

  const inWorker = (): Plugin => {
    let chunks: string[] = [];
    return {
      name: 'shared-engine:worker',
      buildStart({ input }) {
        if (!Object.values(input).some((file) => file.endsWith(WORKER))) return;
        // Vite starts the worker with the entry whose name comes first in the alphabet.
        chunks = files.map((id) =>
          this.emitFile({
            type: 'chunk',
            id,
            name: `page-${basename(id, '.ts')}`,
            preserveSignature: 'allow-extension',
          }),
        );
      },
      generateBundle(_, bundle) {
        modulesOfWorkers.push(
          ...Object.values(bundle).flatMap((it) => (it.type === 'chunk' ? it.moduleIds : [])),
        );
        if (chunks.length > 0) chunkNames.resolve(chunks.map((chunk) => basename(this.getFileName(chunk))));
      },
    };
  };

  return {
    name: 'shared-engine',
    apply: 'build',
    enforce: 'pre',
    config: () => ({
      worker: {
        format: 'es',
        plugins: () => [inWorker()],
        rolldownOptions: { output: { codeSplitting: { groups: GROUPS } } },
      },
    }),
    resolveId: {
      filter: { id: files.map((file) => new RegExp(`/${basename(file)}$`)) },
      async handler(path, importer) {
        const index = files.indexOf(resolve(importer!, '..', path));
        return index === -1 ? null : { id: `./${(await chunkNames.promise)[index]}`, external: true };
      },
    },
    moduleParsed({ id, importedIds, dynamicallyImportedIds }) {
      if (
        [...importedIds, ...dynamicallyImportedIds].some((imported) =>
          imported.startsWith(normalizePath(resolve(root, 'src/simulation/engine'))),
        )
      )
        this.error(`${id} brings the engine into the page. Ask the pool, or see scripts/shared-engine.ts.`);
    },
    generateBundle: { order: 'post', handler: (_, bundle) => addLicenses(bundle, modulesOfWorkers) },
  };
}
