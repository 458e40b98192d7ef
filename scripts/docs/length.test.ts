/** The documentation stays short enough to be read. Words are counted as `wc -w` counts them. */
import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const wordsIn = (path: string): number => readFileSync(path, 'utf8').match(/\S+/g)!.length;

/** The rules and the decisions are for look-up, and have no limit. */
const MANUAL = globSync('docs/**/*.md', { exclude: ['docs/rules/**', 'docs/decisions/**'] });

it.each([
  ['the README', 800, ['README.md']],
  ['the manual', 34_000, MANUAL],
  ['the guide for contributors', 1_500, ['CONTRIBUTING.md']],
])('given %s, then it has at most %i words', (_, max, pages) => {
  const words = pages.reduce((sum, page) => sum + wordsIn(page), 0);
  expect(words).toBeGreaterThan(0);
  expect(words).toBeLessThanOrEqual(max);
});
