import react from '@vitejs/plugin-react';
import { msw } from 'msw/vite';
import { fileURLToPath } from 'node:url';
import { defineConfig, type Plugin } from 'vite';
import { chunkGroups } from './scripts/chunk-groups.ts';
import { dropAnnotations } from './scripts/contract-annotations.ts';
import { firstDatacenter } from './scripts/first-datacenter.ts';
import { sampleSketches } from './scripts/sample-sketches.ts';
import { listFiles } from './scripts/list-files.ts';
import { manual } from './scripts/manual/plugin.ts';
import { oneFile } from './scripts/one-file/plugin.ts';
import { pageChunks } from './scripts/page-chunks.ts';
import { serviceWorker } from './scripts/service-worker.ts';
import { still } from './scripts/still/plugin.ts';
import { workerBuild } from './scripts/worker-build.ts';

/**
 * index.html carries the strict policy that the built app lives under. The development server
 * injects inline scripts and styles for hot reload, so there, and only there, it is taken out.
 */
function relaxPolicyInDevelopment(): Plugin {
  return {
    name: 'relax-policy-in-development',
    apply: 'serve',
    transformIndexHtml: (html) => html.replace(/\s*<meta\s+http-equiv="Content-Security-Policy"[^>]*>/, ''),
  };
}

/**
 * Older versions of Chromium keep the failure of a script until the page is reloaded. Requested by another address, the same file is fetched
 * again, so that a part that was missing comes back with its server.
 */
function fetchAgainAfterFailure(): Plugin {
  const chunkImport = /\bimport\(`(\.\/[\w.-]+\.js)`\)/g;
  return {
    name: 'fetch-again-after-failure',
    apply: 'build',
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        for (const file of Object.values(bundle))
          if (file.type === 'chunk')
            file.code = file.code.replace(
              chunkImport,
              (load, path: string) => `${load}.catch(()=>import(\`${path}?\`+Date.now()))`,
            );
      },
    },
  };
}

/** Vite has no option for a failed style sheet: see `preload.ts`. */
const requestStylesAgain = (): Plugin => ({
  name: 'request-styles-again',
  apply: 'build',
  enforce: 'pre',
  load: {
    filter: { id: /^\0vite\/preload-helper/ },
    handler: () => `export { preload as __vitePreload } from '/src/ui/loading/preload.ts';`,
  },
});

/**
 * What the page loads by itself. A part that is loaded later finds it there, so that the list of what to load with that part
 * leaves it out: these lists are in the scripts that a visitor waits for.
 */
const chunksOfPage = new Set<string>();

/**
 * Parts that a visit seldom begins with. The page has no lists for them: the browser finds their imports when they arrive.
 */
const SELDOM_FIRST =
  /^assets\/(assessment|compare|connect|cost|datacenters|errors|migrate-dialog|present|read-files|script-view|sites-view|why-pane)-/;

const root = fileURLToPath(new URL('.', import.meta.url));
const overview = chunkGroups(root, { overview: 'src/app/views/overview.tsx' });
const lazyChunks = pageChunks(root, ['main.tsx', 'app/views/overview.tsx']);

export default defineConfig({
  // Relative, so that one build runs from any folder of any static host.
  base: './',
  plugins: [
    react({ compiler: true }),
    msw({ mode: 'worker-only' }),
    firstDatacenter(),
    sampleSketches(),
    dropAnnotations(),
    relaxPolicyInDevelopment(),
    overview.plugin,
    lazyChunks.plugin,
    still([firstDatacenter(), sampleSketches()]),
    workerBuild({
      shared: 'src/engine',
      standIns: ['src/scenario/parse.ts', 'src/scenario/forms/form-file.ts', 'src/learn/drill/read.ts'],
      chunks: {
        simulation: 'src/worker/simulation.worker.ts',
        'actions-and-queries': 'src/engine/actions-and-queries.ts',
      },
      plugins: [fetchAgainAfterFailure()],
    }),
    fetchAgainAfterFailure(),
    requestStylesAgain(),
    serviceWorker(root),
    manual(),
    listFiles(),
    oneFile(root),
  ],
  resolve: {
    alias: { tldts: fileURLToPath(new URL('./scripts/stubs/tldts.ts', import.meta.url)) },
  },
  build: {
    target: 'es2022',
    modulePreload: {
      polyfill: false,
      resolveDependencies(file, chunks, { hostId, hostType }) {
        // The page is asked about first.
        if (hostType === 'html') for (const chunk of [file, ...chunks]) chunksOfPage.add(chunk);
        if (chunksOfPage.has(hostId) && SELDOM_FIRST.test(file)) return [];
        if (hostType === 'html') return chunks;
        // Every visit fetches the stages of the API with their loader, so no other list needs them.
        const wanted = file.startsWith('assets/load-api-')
          ? [...chunks, ...lazyChunks.apiFiles]
          : chunks.filter((chunk) => !/^assets\/api\d*-/.test(chunk));
        return wanted.filter((chunk) => !chunksOfPage.has(chunk));
      },
    },
    // Fonts and scripts as data: URLs would be refused by the policy.
    assetsInlineLimit: 0,
    rolldownOptions: {
      // Plugins build the workers, the still and the manual, and so take most of the time by design.
      // `pageChunks` puts some lazily imported modules into the chunk of their importer on purpose.
      checks: { bundlerTimings: false, ineffectiveDynamicImport: false },
      output: {
        codeSplitting: {
          groups: [
            // What the page needs at once is one file: twenty small ones compress worse and need more requests.
            { name: 'first', tags: ['$initial'] },
            ...overview.groups,
            lazyChunks.group,
          ],
        },
      },
    },
    chunkSizeWarningLimit: 800,
    // Of the packages that are part of the build.
    license: { fileName: 'licenses.md' },
  },
  server: { port: 5173 },
});
