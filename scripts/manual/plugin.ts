/** Puts the manual into the build and on the development server, and tells the console the titles of its pages. */
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { contentType } from 'mime-types';
import { build, type Plugin, type Rolldown } from 'vite';
import { FOLDER } from './addresses.ts';
import { filesOf, readManual, titlesOf, type Files, type Manual } from './manual.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));
const TITLES = 'virtual:manual-titles';

/** A build of its own: as an entry of the console's, it would split what both use out of the console's first chunk. */
const scriptAndStyles = async (): Promise<Files> => {
  const [{ output }] = (await build({
    configFile: false,
    root,
    publicDir: false,
    logLevel: 'warn',
    build: {
      write: false,
      target: 'es2022',
      // Leaves React out, which the console's module for stored settings imports.
      rolldownOptions: { treeshake: { moduleSideEffects: (id) => !id.includes('node_modules') } },
      lib: {
        entry: join(root, 'src/app/manual/main.ts'),
        formats: ['iife'],
        name: 'manual',
        fileName: () => 'manual.js',
        cssFileName: 'manual',
      },
    },
  })) as Rolldown.RolldownOutput[];
  return new Map(output.map((file) => [FOLDER + file.fileName, 'code' in file ? file.code : file.source]));
};

export const manual = (): Plugin => {
  let read: Manual | undefined;
  let files: Promise<Files> | undefined;
  const current = () => (read ??= readManual(root));
  const allFiles = () =>
    (files ??= scriptAndStyles().then((own) => new Map([...filesOf(current()), ...own])));
  return {
    name: 'manual',
    resolveId: (id) => (id === TITLES ? `\0${TITLES}` : undefined),
    load: (id) =>
      id === `\0${TITLES}` ? `export default ${JSON.stringify(titlesOf(current()))};` : undefined,
    watchChange() {
      read = files = undefined;
    },
    async generateBundle() {
      for (const [fileName, source] of await allFiles()) this.emitFile({ type: 'asset', fileName, source });
    },
    configureServer({ middlewares }) {
      middlewares.use((request, response, next) => {
        const path = request.url!.slice(1).split('?')[0].replace(/\/$/, '/index.html');
        if (`${path}/` === FOLDER) return void response.writeHead(307, { location: FOLDER }).end();
        if (!path.startsWith(FOLDER)) return next();
        allFiles().then((all) => {
          if (!all.has(path)) return response.writeHead(404).end('Not found.\n');
          const type = contentType(extname(path)) || 'application/octet-stream';
          return response.writeHead(200, { 'content-type': type }).end(all.get(path));
        }, next);
      });
    },
  };
};
