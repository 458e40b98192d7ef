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
  'src/app/workers/later.ts': `${USES_ENGINE} postMessage(rules);`,
  'src/simulation/engine/rules.ts':
    "import { words } from '../domain/words.ts'; export const rules = ['text of the engine', words];",
  'src/simulation/domain/words.ts': "export const words = ['text of the domain'];",
  ...Object.fromEntries(
    RUN_IN_THE_PAGE.map((file) => [file, `${USES_ENGINE} export const run = () => rules;`]),
  ),
};

/** Builds a page that starts the worker and imports this file, and returns the folder of the build. */
const buildPageWith = async (imported: string): Promise<string> => {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'shared-engine-')));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const page = `import url from './src/app/workers/engine.worker.ts?worker&url';
    import { words } from './src/simulation/domain/words.ts';
    new Worker(url, { type: 'module', name: words.pop() });
    document.onclick = () => import('./${imported}').then(console.log);`;
  for (const [name, text] of Object.entries({ ...SOURCES, 'page.ts': page })) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  await build({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [sharedEngine(root)],
  });
  return join(root, 'dist');
};

it('given a page that plays stories, then engine and domain are built once, no chunk imports the worker, and the worker preloads nothing', async () => {
  const dist = await buildPageWith('src/present/story/seekable-run.ts');
  const files = readdirSync(join(dist, 'assets'));
  const nameOf = (file: string) => file.replace(/-[\w-]{8}\.js$/, '');
  const withText = (text: string) =>
    files.filter((file) => readFileSync(join(dist, 'assets', file), 'utf8').includes(text)).map(nameOf);
  const mentioning = (name: string) => withText(files.find((file) => nameOf(file) === name)!);
  expect(withText('text of the engine')).toEqual(['simulation']);
  expect(withText('text of the domain')).toEqual(['shared']);
  expect(withText('__vite__mapDeps')).toEqual(['index']);
  expect(mentioning('engine.worker')).toEqual(['index']);
});

it('given a page that imports the engine in another way, then the build fails', async () => {
  await expect(buildPageWith('src/simulation/engine/rules.ts')).rejects.toThrow(
    'page.ts brings the engine into the page',
  );
});
