import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'vite';
import { expect, it, onTestFinished } from 'vitest';
import app from '../vite.config.ts';

const SOURCES = {
  'index.html': '<script type="module" src="./page.js"></script>',
  'page.js': "new Worker(new URL('./small.worker.js', import.meta.url), { type: 'module' });",
  'small.worker.js':
    "import { heard } from './shared.js'; onmessage = () => import('./later.js').then(() => heard.push(1));",
  'shared.js': 'export const heard = [];',
  'later.js': "import { heard } from './shared.js'; postMessage(heard);",
};

it('given a worker that shares a module with code that it loads later, when it is built like those of the app, then no chunk imports the file that starts it', async () => {
  const root = mkdtempSync(join(tmpdir(), 'worker-entry-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [name, text] of Object.entries(SOURCES)) writeFileSync(join(root, name), text);

  await build({ root, configFile: false, logLevel: 'silent', worker: app.worker });

  const assets = join(root, 'dist', 'assets');
  const files = readdirSync(assets);
  const textOf = (file: string) => readFileSync(join(assets, file), 'utf8');
  const [entry] = /small\.worker-[\w-]+\.js/.exec(textOf(files.find((file) => file.startsWith('index-'))!))!;
  expect(files).toEqual(expect.arrayContaining([entry, expect.stringMatching(/^later-/)]));
  expect(files.filter((file) => textOf(file).includes(entry))).toEqual([expect.stringMatching(/^index-/)]);
});
