/** The pages, their pictures and the scenes of `npm run e2e -- -c e2e/animation` belong together. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, it } from 'vitest';
import { targetOf } from '../manual/addresses.ts';

const root = join(import.meta.dirname, '../..');
const read = (path: string): Buffer => readFileSync(join(root, path));

/** These describe formats, commands and measurements. A new page needs a picture unless it is listed here. */
const WITHOUT_SCREEN = [
  'README',
  'api',
  'command-line',
  'datacenter-files',
  'drill-files',
  'import-formats',
  'one-file',
  'performance',
  'prices',
  'stored-formats',
  'story-files',
];

const files = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
  .map((path) => `docs/${path.replaceAll('\\', '/')}`)
  .toSorted();
const pages = ['README.md', ...files.filter((path) => path.endsWith('.md'))];
const pictures = files.filter((path) => path.endsWith('.png'));
const shown = pages.flatMap((page) =>
  Array.from(String(read(page)).matchAll(/!\[([^\]]*)\]\(([^)]+\.png)\)/g), ([, description, link]) => ({
    page,
    description,
    picture: targetOf(page, link),
  })),
);

it('given a page about a screen, then it has a picture', () => {
  const bare = pages.filter(
    (page) => !/^docs\/(rules|decisions)\//.test(page) && !shown.some((one) => one.page === page),
  );
  expect(bare.map((page) => posix.basename(page, '.md'))).toEqual(WITHOUT_SCREEN);
});

it('given the pictures, then they are those that the pages show, and one scene renews each', () => {
  const scenes = String(read('e2e/animation/scenes.ts')).matchAll(/^picture\(\s*'([\w-]+)'/gm);
  expect(Array.from(scenes, ([, name]) => `docs/pictures/${name}.png`).toSorted()).toEqual(pictures);
  expect(new Set(shown.map(({ picture }) => picture))).toEqual(new Set(pictures));
});

it('given a picture, then it has a description, and less than 80 kB', () => {
  expect(shown.filter(({ description }) => description.length < 40)).toEqual([]);
  expect(pictures.filter((picture) => read(picture).length >= 80_000)).toEqual([]);
});

it('given the README, then it shows a failover as an animation of less than 2 MB, with a description', () => {
  expect(read('README.md').toString()).toMatch(/!\[[^\]]{40,}\]\(docs\/failover\.gif\)/);
  const gif = read('docs/failover.gif');
  expect(gif.toString('latin1', 0, 6)).toBe('GIF89a');
  expect(gif.includes('NETSCAPE2.0'), 'the block that makes it loop').toBe(true);
  expect(gif.length).toBeLessThan(2_000_000);
});
