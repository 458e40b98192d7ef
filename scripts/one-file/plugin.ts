/** Writes the whole app into one file, from the finished build: see docs/decisions/0012. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import type { Plugin } from 'vite';
import { FILE_NAME, packOf, PACKS, PAGE_PATH, withPacks } from '../../src/lib/one-file/format.ts';
import { filesIn } from '../list-files.ts';
import { bundleLoader, packCode } from './bundle.ts';
import { pageWith } from './page.ts';

/** Scripts are in the code pack. With the pictures of the manual, the file would be too large for many mailboxes. */
const NOT_PACKED = /\.(js|png|gif)$|^(index|failover-lab)\.html$|^files\.json$/;

const PICTURE = /<a class="manual-picture"[^>]*><img [^>]*?alt="([^"]*)"[^>]*><\/a>/g;

const firstFilesOf = (index: string) => ({
  script: /<script type="module"[^>]* src="\.\/assets\/([^"]+)"/.exec(index)![1],
  styles: Array.from(index.matchAll(/<link rel="stylesheet"[^>]* href="\.\/([^"]+)"/g), ([, path]) => path),
});

const writeOneFile = async (root: string, dist: string): Promise<void> => {
  const read = (path: string) => readFileSync(join(dist, path), 'utf8');
  const paths = filesIn(dist);
  const first = firstFilesOf(read('index.html'));
  const chunks = paths.filter((path) => /^assets\/.*\.js$/.test(path));
  const [code, loader] = await Promise.all([packCode(dist, chunks), bundleLoader(root, first)]);
  const page = pageWith(loader, read('favicon.svg'));
  const files = new Map(
    paths
      .filter((path) => !NOT_PACKED.test(path))
      .map((path) => [path, read(path).replaceAll(PICTURE, '<i>Picture, left out of this file: $1</i>')]),
  ).set(PAGE_PATH, page);
  const packs = await Promise.all(
    PACKS.map((name) => {
      const own = [...files].filter(([path]) => packOf(path) === name);
      return promisify(gzip)(name === 'code' ? code : JSON.stringify(Object.fromEntries(own)));
    }),
  );
  writeFileSync(
    join(dist, FILE_NAME),
    withPacks(page, (name) => packs[PACKS.indexOf(name)].toString('base64')),
  );
};

export const oneFile = (root: string): Plugin => ({
  name: 'one-file',
  apply: 'build',
  writeBundle: { order: 'post', sequential: true, handler: ({ dir }) => writeOneFile(root, dir!) },
});
