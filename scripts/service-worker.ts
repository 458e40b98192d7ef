/** Builds `src/app/service-worker` into `api-worker.js`, the address under which browsers have it registered. */
import { build, type Plugin, type Rolldown } from 'vite';
import { addLicenses } from './licenses.ts';

const FILE = 'api-worker.js';

/** A classic script, because MSW's worker is loaded with `importScripts`. */
export const buildServiceWorker = async (root: string): Promise<Rolldown.OutputChunk> => {
  const built = await build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    define: { 'process.env.NODE_ENV': '"production"' },
    build: {
      write: false,
      target: 'es2022',
      rolldownOptions: { input: `${root}/src/app/service-worker/main.ts`, output: { format: 'iife' } },
    },
  });
  return (built as Rolldown.RolldownOutput).output[0];
};

export const serviceWorker = (root: string): Plugin => ({
  name: 'service-worker',
  configureServer: ({ middlewares }) =>
    void middlewares.use(`/${FILE}`, (_, response, next) => {
      buildServiceWorker(root).then(
        ({ code }) => response.setHeader('Content-Type', 'text/javascript').end(code),
        next,
      );
    }),
  generateBundle: {
    order: 'post',
    async handler(_, bundle) {
      const { code, moduleIds } = await buildServiceWorker(root);
      this.emitFile({ type: 'asset', fileName: FILE, source: code });
      addLicenses(bundle, moduleIds);
    },
  },
});
