import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { choiceFor } from './changed.ts';
import { MORE } from './steps.ts';

describe('test:quick', () => {
  const LAYERS = 'scripts/layers.test.ts';
  const TESTS = [
    'src/simulation/engine/cluster/quorum.test.ts',
    'src/console/ui/a.test.ts',
    'src/console/ui/b.test.tsx',
    'src/console/ui/c/c.test.ts',
  ];

  it.each([
    ['src/console/ui/a.ts', ['src/console/ui/a.test.ts', 'src/console/ui/b.test.tsx', LAYERS]],
    ['src/console/ui/without/tests.tsx', ['src/console/ui/a.test.ts', 'src/console/ui/b.test.tsx', LAYERS]],
    ['src/console/ui/a.test.ts', ['src/console/ui/a.test.ts', LAYERS]],
    [
      'src/simulation/engine/cluster/votes.ts',
      ['src/simulation/engine/cluster/quorum.test.ts', LAYERS, 'scripts/golden.test.ts'],
    ],
    ['e2e/console.ts', []],
  ])('given a change of %s, then it is linted, and the tests are %j', (file, tested) => {
    expect(choiceFor([file], TESTS)).toEqual({ linted: [file], tested });
  });

  it('given a change of a page, then only the documents are tested', () => {
    expect(choiceFor(['README.md'], TESTS)).toEqual({ linted: [], tested: ['scripts/docs/'] });
  });
});

it('given the workflow for GitHub, then it has a job for npm test and for each part of test:more', () => {
  const commands = readFileSync('.github/workflows/test.yml', 'utf8').match(/(?<=^ +- )npm .*/gm);
  expect(commands).toEqual(['npm test', ...Object.keys(MORE).map((part) => `npm run test:more -- ${part}`)]);
});
