import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { parseSync } from 'vite';
import { describe, expect, it } from 'vitest';
import { readManual } from './manual/manual.ts';
import { BUILD_SOURCES, root } from './toolchain.mjs';

const isWatched = (file: string): boolean =>
  BUILD_SOURCES.some((source) => file === source || file.startsWith(`${source}/`));

const importsOf = (file: string): string[] =>
  parseSync(file, readFileSync(join(root, file), 'utf8'))
    .module.staticImports.map(({ moduleRequest }) => moduleRequest.value)
    .filter((path) => path.startsWith('.'))
    .map((path) => posix.join(posix.dirname(file), path));

describe('the sources that make a build stale', () => {
  it('given the configuration of the build, then they contain every file that it imports', () => {
    const reached = new Set(['vite.config.ts']);
    for (const file of reached) for (const next of importsOf(file)) reached.add(next);
    expect(reached).toContain('scripts/one-file/plugin.ts');
    expect([...reached].filter((file) => !isWatched(file))).toEqual([]);
  });

  it('given the manual, then they contain every page, and every file that a page links to', () => {
    const { pages, copied } = readManual(root);
    expect([...pages.map(({ source }) => source), ...copied].filter((file) => !isWatched(file))).toEqual([]);
  });
});
