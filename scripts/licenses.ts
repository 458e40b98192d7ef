/** Adds the packages of the service worker to the build's `licenses.md`, in which Vite lists only those of its own bundle. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath, type Rolldown } from 'vite';

const PACKAGE_FOLDER = /^(?:\w:)?\/(?:.*\/)?node_modules\/(@[^/]+\/)?[^/]+/;

const sectionOf = (folder: string): string => {
  const read = (file: string) => readFileSync(join(folder, file), 'utf8');
  const { name, version, license } = JSON.parse(read('package.json')) as Record<string, string>;
  const file = readdirSync(folder).find((it) => /^licen[cs]e/i.test(it));
  return `## ${name} - ${version} (${license})\n\n${file ? read(file).trim() : ''}\n`;
};

export const addLicenses = (bundle: Rolldown.OutputBundle, moduleIds: readonly string[]): void => {
  const list = bundle['licenses.md'];
  if (list?.type !== 'asset') return;
  const folders = new Set(moduleIds.flatMap((id) => PACKAGE_FOLDER.exec(normalizePath(id))?.[0] ?? []));
  const ofPage = String(list.source);
  const added = [...folders]
    .toSorted()
    .map(sectionOf)
    .filter((section) => !ofPage.includes(section.split('\n', 1)[0]));
  list.source = [ofPage, ...added].join('\n');
};
