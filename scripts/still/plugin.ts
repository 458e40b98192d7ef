/**
 * Puts a still of the first datacenter into index.html, with its styles and its guard. The
 * console itself draws the still, in a thread beside the build: see docs/decisions/0010.
 */
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { build, minify, transformWithOxc, type Plugin } from 'vite';

export type Still = { html: string; css: string };

const GUARD = 'still.js';

/** The first picture needs no part that is loaded later, and nothing is laid out. */
const onlyFirstPicture = (root: string): Plugin => ({
  name: 'only-first-picture',
  enforce: 'pre',
  resolveId(id, _, { kind }) {
    if (id === 'happy-dom')
      return { id: pathToFileURL(createRequire(`${root}/`).resolve(id)).href, external: true };
    return kind === 'dynamic-import' ? { id, external: true } : undefined;
  },
  load: { filter: { id: /\.css$/ }, handler: () => '' },
});

async function drawStill(root: string, plugins: Plugin[]): Promise<Still> {
  const outDir = mkdtempSync(join(tmpdir(), 'failover-lab-still-'));
  try {
    await build({
      root,
      configFile: false,
      publicDir: false,
      logLevel: 'error',
      plugins: [onlyFirstPicture(root), ...plugins],
      define: { 'process.env.NODE_ENV': '"production"' },
      oxc: { jsx: { runtime: 'automatic', development: false } },
      ssr: { noExternal: true },
      build: {
        ssr: 'scripts/still/draw.tsx',
        outDir,
        rolldownOptions: { output: { entryFileNames: 'draw.mjs', codeSplitting: false } },
      },
    });
    const thread = new Worker(join(outDir, 'draw.mjs'), { workerData: root });
    const [still] = (await once(thread, 'message')) as [Still];
    await thread.terminate();
    return still;
  } finally {
    rmSync(outDir, { recursive: true, force: true });
  }
}

async function guardOf(root: string): Promise<string> {
  const file = join(root, 'src/app/startup/still-guard.ts');
  const { code } = await transformWithOxc(readFileSync(file, 'utf8'), file);
  // A block keeps its names out of the window's.
  return (await minify(GUARD, `{${code.replace(/^export \{\};?$/m, '')}}`)).code;
}

/** `plugins`: those that the console needs to be bundled. */
export function still(plugins: Plugin[]): Plugin {
  let root: string;
  let drawing: Promise<Still>;
  let styles: string;
  return {
    name: 'still',
    apply: 'build',
    configResolved: (config) => void (root = config.root),
    buildStart() {
      drawing = drawStill(root, plugins);
      // The failure is reported where the still is needed.
      drawing.catch(() => {});
    },
    async generateBundle() {
      const source = (await drawing).css;
      styles = this.getFileName(this.emitFile({ type: 'asset', name: 'still.css', source }));
      this.emitFile({ type: 'asset', fileName: GUARD, source: await guardOf(root) });
    },
    transformIndexHtml: {
      order: 'post',
      async handler(html) {
        const markup = (await drawing).html;
        const guard = `<script async fetchpriority="high" src="./${GUARD}"></script>`;
        return {
          html: html
            .replace('<title>', `${guard}\n    $&`)
            .replace('<div id="still" hidden>', (tag) => tag + markup),
          tags: [{ tag: 'link', attrs: { rel: 'stylesheet', href: `./${styles}` }, injectTo: 'head' }],
        };
      },
    },
  };
}
