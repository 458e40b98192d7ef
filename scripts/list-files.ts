/** Writes files.json into the build: the files of which the service worker keeps a copy, and a hash that names the build. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import type { Plugin } from 'vite';

const LIST = 'files.json';

/** The browser keeps the scripts of a service worker itself, and the console reads neither schemas nor licenses. */
const NOT_KEPT = /^(files\.json|api-worker\.js|mockServiceWorker\.js|licenses\.md|schema\/.*)$/;

/** Files are copied in the order of the list, and the console needs its own first. */
const isOfManual = (file: string): boolean => file.startsWith('manual/');

export const writeFileList = (dist: string): void => {
  const files = readdirSync(dist, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(dist, join(parentPath, name)).replaceAll(sep, '/'))
    .filter((file) => !NOT_KEPT.test(file))
    .toSorted()
    .toSorted((a, b) => Number(isOfManual(a)) - Number(isOfManual(b)));
  const hash = createHash('sha256');
  for (const file of files) hash.update(file).update(readFileSync(join(dist, file)));
  writeFileSync(join(dist, LIST), JSON.stringify({ build: hash.digest('hex').slice(0, 16), files }));
};

/** Reads the written folder, because the bundle does not know the files of `public`. */
export const listFiles = (): Plugin => ({
  name: 'list-files',
  apply: 'build',
  writeBundle: { order: 'post', handler: ({ dir }) => writeFileList(dir!) },
});
