import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { build } from 'vite';
import { expect, it, onTestFinished } from 'vitest';
import { RUN_IN_THE_PAGE, sharedEngine } from './shared-engine.ts';

const USES_ENGINE = "import { rules } from '../../simulation/engine/rules.ts';";

const SOURCES = {
  'index.html': '<script type="module" src="./page.ts"></script>',
  'src/app/workers/engine.worker.ts': "import { serve } from './roles.ts'; serve();",
  'src/app/workers/roles.ts': `${USES_ENGINE} export const serve = () => import('./later.ts').then(() => rules.pop());`,
  'src/app/workers/later.ts': `${USES_ENGINE} import { sign } from 'small'; postMessage([rules, sign]);`,
  'src/simulation/engine/rules.ts': "export const rules = ['text of the engine'];",
  'node_modules/small/package.json': '{ "name": "small", "version": "1.2.3", "license": "MIT" }',
  'node_modules/small/index.js': 'export const sign = Date.now();',
  'node_modules/small/LICENSE': 'Terms of small',
  ...Object.fromEntries(
    RUN_IN_THE_PAGE.map((file) => [file, `${USES_ENGINE} export const run = () => rules;`]),
  ),
};

/** Builds a page that starts the worker and imports this file, and returns the folder of the build. */
const buildPageWith = async (imported: string): Promise<string> => {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'shared-engine-')));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const page = `new Worker(new URL('./src/app/workers/engine.worker.ts', import.meta.url), { type: 'module' });
    document.onclick = () => import('./${imported}').then(console.log);`;
  for (const [name, text] of Object.entries({ ...SOURCES, 'page.ts': page })) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  const license = { fileName: 'licenses.md' };
  await build({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [sharedEngine(root)],
    build: { license },
  });
  return join(root, 'dist');
};

it('given a page that plays stories, then it imports the one engine, no chunk imports the worker, and its licenses are listed', async () => {
  const dist = await buildPageWith('src/present/story/seekable-run.ts');
  const files = readdirSync(join(dist, 'assets'));
  const nameOf = (file: string) => file.replace(/-[\w-]{8}\.js$/, '');
  const withText = (text: string) =>
    files.filter((file) => readFileSync(join(dist, 'assets', file), 'utf8').includes(text)).map(nameOf);
  const mentioning = (name: string) => withText(files.find((file) => nameOf(file) === name)!);
  expect(withText('text of the engine')).toEqual(['simulation']);
  expect(mentioning('page-seekable-run')).toEqual(['index']);
  expect(mentioning('engine.worker')).toEqual(['index']);
  expect(readFileSync(join(dist, 'licenses.md'), 'utf8')).toContain(
    '## small - 1.2.3 (MIT)\n\nTerms of small',
  );
});

it('given a page that imports the engine in another way, then the build fails', async () => {
  await expect(buildPageWith('src/simulation/engine/rules.ts')).rejects.toThrow(
    'page.ts brings the engine into the page',
  );
});
