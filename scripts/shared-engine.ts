/**
 * Vite bundles each worker apart from the page, so the build would have two copies of all that both use: the domain, the
 * schemas, zod and the engine. This plugin makes the workers' script an entry of the page's bundle instead, and groups
 * the modules so that no worker loads code of the page.
 */
import { resolve } from 'node:path';
import { normalizePath, type Plugin, type Rolldown } from 'vite';

const WORKER = 'src/app/workers/engine.worker.ts';
const ADDRESS = '\0address-of-the-workers';

/** Only these may load the engine in the page, which stands still while it compiles and runs. */
export const RUN_IN_THE_PAGE = [
  'src/present/story/seekable-run.ts',
  'src/learn/lesson/progress.ts',
  'src/learn/practice/draw-case.ts',
];

/** What the page and the workers both speak. The readers of files are large, and seldom needed. */
const GENERAL = /src[\\/](lib|simulation[\\/](domain|protocol))[\\/](?!parsing|tables)/;

type Imports = (id: string) => readonly string[];

const reachedFrom = (first: string, importsOf: Imports): Set<string> => {
  const found = new Set([first]);
  for (const id of found) for (const imported of importsOf(id)) found.add(imported);
  return found;
};

export function sharedEngine(root: string): Plugin {
  const idOf = (file: string) => normalizePath(resolve(root, file));
  /** The modules that the page and a worker load at once, and all that a worker may load. */
  let [firstOfPage, firstOfWorker, ofWorkers] = [new Set<string>(), new Set<string>(), new Set<string>()];
  let [firstChunks, chunksOfWorkers] = [new Set<string>(), new Set<string>()];

  /** They save requests. A group takes along all that its modules import, unless an earlier group has it. */
  const groups: Rolldown.CodeSplittingGroup[] = [
    { name: 'shared', test: (id) => firstOfPage.has(id) && ofWorkers.has(id) },
    { name: 'first', test: (id) => firstOfPage.has(id) },
    // Lets the page load the domain without the engine.
    { name: 'basics', test: (id) => firstOfWorker.has(id) && GENERAL.test(id) },
    { name: 'simulation', test: /app[\\/]workers[\\/]roles\.ts$/ },
    { name: 'domain', test: (id) => ofWorkers.has(id) && GENERAL.test(id), minShareCount: 2 },
    { name: 'actions-and-queries', test: /engine[\\/]actions-and-queries\.ts$/ },
    // It takes nothing along, or a worker would need this chunk.
    {
      name: 'common',
      test: (id) => !ofWorkers.has(id),
      minShareCount: 8,
      includeDependenciesRecursively: false,
    },
  ];

  return {
    name: 'shared-engine',
    apply: 'build',
    enforce: 'pre',
    config: () => ({
      // Vite announces a failed `import()` on `window`, which a worker lacks.
      define: { 'window.dispatchEvent': 'globalThis.dispatchEvent' },
      build: {
        modulePreload: {
          resolveDependencies: (_, files, { hostId, hostType }) => {
            if (hostType === 'html') return files;
            // A worker has no document to preload with, and Firefox logs an error for a script that already runs.
            return chunksOfWorkers.has(hostId) ? [] : files.filter((file) => !firstChunks.has(file));
          },
        },
        rolldownOptions: { output: { codeSplitting: { groups } } },
      },
    }),
    resolveId: { filter: { id: /engine\.worker\.ts\?worker&url$/ }, handler: () => ADDRESS },
    load(id) {
      if (id !== ADDRESS) return null;
      const chunk = this.emitFile({ type: 'chunk', id: idOf(WORKER), name: 'engine.worker' });
      return `export default import.meta.ROLLUP_FILE_URL_${chunk};`;
    },
    buildEnd(error) {
      if (error) return;
      const atOnce: Imports = (id) => this.getModuleInfo(id)?.importedIds ?? [];
      const ever: Imports = (id) => [
        ...atOnce(id),
        ...(this.getModuleInfo(id)?.dynamicallyImportedIds ?? []),
      ];
      firstOfPage = reachedFrom(idOf('index.html'), atOnce);
      firstOfWorker = reachedFrom(idOf(WORKER), atOnce);
      ofWorkers = reachedFrom(idOf(WORKER), ever);

      const allowed = new Set(RUN_IN_THE_PAGE.map(idOf));
      const engine = idOf('src/simulation/engine');
      const importer = reachedFrom(idOf('index.html'), (id) => (allowed.has(id) ? [] : ever(id)))
        .values()
        .find((id) => !allowed.has(id) && ever(id).some((imported) => imported.startsWith(engine)));
      if (importer)
        this.error(
          `${importer} brings the engine into the page. Ask the pool, or see scripts/shared-engine.ts.`,
        );
    },
    generateBundle(_, bundle) {
      const chunkOf = (file: string) => bundle[file] as Rolldown.OutputChunk;
      const entryOf = (file: string) =>
        Object.keys(bundle).find((it) => chunkOf(it).facadeModuleId === idOf(file))!;
      firstChunks = reachedFrom(entryOf('index.html'), (it) => chunkOf(it).imports);
      chunksOfWorkers = reachedFrom(entryOf(WORKER), (it) => [
        ...chunkOf(it).imports,
        ...chunkOf(it).dynamicImports,
      ]);
      for (const file of chunksOfWorkers) {
        // The bundler's own helpers are in no import graph.
        const ofPage = chunkOf(file).moduleIds.find((id) => !ofWorkers.has(id) && !id.startsWith('\0'));
        if (ofPage) this.error(`The workers would load ${ofPage}, a module of the page, with ${file}.`);
      }
    },
  };
}
