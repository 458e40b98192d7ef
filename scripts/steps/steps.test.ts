import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { choiceFor } from './changed.ts';

describe('test:quick', () => {
  it('given a change of the engine, then its own tests and those of its structure run, and not all that import it', () => {
    const { linted, imported, tested } = choiceFor(['src/engine/cluster/quorum/quorum.ts']);
    expect({ linted, imported }).toEqual({ linted: ['src/engine/cluster/quorum/quorum.ts'], imported: [] });
    expect(tested).toEqual(
      expect.arrayContaining([
        'src/engine/',
        'scripts/layers.test.ts',
        'scripts/compatibility/stored-shape.test.ts',
      ]),
    );
  });

  it('given a change of a view, then all tests run that import it', () => {
    expect(choiceFor(['src/features/map/layout.ts', 'src/features/map/tile.css'])).toEqual({
      linted: ['src/features/map/layout.ts'],
      imported: ['src/features/map/layout.ts'],
      tested: ['scripts/layers.test.ts'],
    });
  });

  it('given a change of a page, then only the documents are tested', () => {
    expect(choiceFor(['README.md'])).toEqual({ linted: [], imported: [], tested: ['scripts/docs/'] });
  });
});

it('given the journeys, then npm test has at most 20 of them, and at most one of each file', () => {
  const folder = new URL('../../e2e/journeys/', import.meta.url);
  const counts = readdirSync(folder).map(
    (file) => readFileSync(new URL(file, folder), 'utf8').split('@main').length - 1,
  );
  expect(Math.max(...counts)).toBe(1);
  expect(counts.filter((count) => count > 0).length).toBeLessThanOrEqual(20);
});
