/** Writes files.json into the build: the files of which the service worker keeps a copy, each with its hash. */
import { hash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import type { Plugin } from 'vite';
import type { FileList } from '../src/simulation/protocol/offline-copy.ts';

const LIST = 'files.json';

/**
 * The browser keeps the scripts of a service worker itself, and the console reads neither schemas nor licenses. The one
 * file would more than double the copy.
 */
const NOT_KEPT =
  /^(files\.json|failover-lab\.html|api-worker\.js|mockServiceWorker\.js|licenses\.md|schema\/.*)$/;

/** Files are copied in the order of the list, and the console needs its own first. */
const isOfManual = (file: string): boolean => file.startsWith('manual/');

/** The sorted paths of all files of a build. */
export const filesIn = (dist: string): string[] =>
  readdirSync(dist, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(dist, join(parentPath, name)).replaceAll(sep, '/'))
    .toSorted();

export const writeFileList = (dist: string): void => {
  const files = filesIn(dist)
    .filter((file) => !NOT_KEPT.test(file))
    .toSorted((a, b) => Number(isOfManual(a)) - Number(isOfManual(b)));
  const hashes = files.map((file) => `sha256-${hash('sha256', readFileSync(join(dist, file)), 'base64')}`);
  writeFileSync(join(dist, LIST), JSON.stringify({ files, hashes } satisfies FileList));
};

/** Reads the written folder, because the bundle does not know the files of `public`. */
export const listFiles = (): Plugin => ({
  name: 'list-files',
  apply: 'build',
  writeBundle: { order: 'post', handler: ({ dir }) => writeFileList(dir!) },
});
