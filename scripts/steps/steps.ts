/** The steps that `npm test`, `test:more` and `test:quick` are made of. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../toolchain.mjs';
import type { Count, Step } from './take.ts';

const tool = (...path: string[]): string => join(root, 'node_modules', ...path);
const tsc = tool('typescript', 'bin', 'tsc');
const reportOf = (suite: string): string => join(root, 'test-results', `${suite}.json`);
const readReport = (suite: string) =>
  JSON.parse(readFileSync(reportOf(suite), 'utf8')) as Record<string, number> & {
    stats: Record<string, number>;
  };

export const TYPES: Step = { name: 'types', budget: 55, args: [tsc, '-p', 'tsconfig.json'] };

export const ENGINE_TYPES: Step = {
  name: 'types of the engine alone',
  budget: 5,
  args: [tsc, '-p', 'tsconfig.engine.json'],
};

/** Without files, lints all. */
export const lint = (files: readonly string[] = []): Step => ({
  name: 'lint',
  budget: 35,
  args: [
    tool('oxlint', 'bin', 'oxlint'),
    '--type-aware',
    '--deny-warnings',
    '--ignore-pattern',
    'scripts/fixtures/**',
    ...files,
  ],
});

/** The lint needs all types anyway, so it also reports their errors. */
export const TYPES_AND_LINT: Step = { ...lint(['--type-check']), name: 'types and lint', budget: 60 };

export const FORMAT: Step = { name: 'format', budget: 5, args: [tool('oxfmt', 'bin', 'oxfmt'), '--check'] };

export const UNUSED_CODE: Step = {
  name: 'unused code',
  budget: 15,
  args: [tool('knip', 'bin', 'knip.js'), '--no-progress'],
};

export const BUILD: Step = {
  name: 'build',
  budget: 30,
  args: [tool('vite', 'bin', 'vite.js'), 'build', '--logLevel', 'warn'],
};

export const vitest = (...args: string[]): string[] => [tool('vitest', 'vitest.mjs'), ...args];

/** Tests that go through every fault, form, export or sentence of the console. They take a third of the time of all. */
const SWEEPS = [
  'src/app/exports.test.tsx',
  'src/app/list-input.test.tsx',
  'src/app/dialogs/search.test.tsx',
  'src/features/commands/every-form.test.tsx',
  'src/features/stage/sentences.test.tsx',
  'src/testing/drawn-faults.test.tsx',
  'src/testing/drawn-questions.test.tsx',
  'src/testing/hidden-faults.test.ts',
  'src/testing/one-amount.test.tsx',
  'src/testing/one-incident.test.tsx',
  'src/testing/planted-bugs.test.ts',
  'src/testing/planted-modules.test.ts',
  'src/testing/screens/panes/panes.test.tsx',
  'src/testing/switched-off.test.ts',
];

const unitTests = (name: string, budget: number, suite: string, files: readonly string[]): Step => ({
  name,
  budget,
  args: vitest(
    'run',
    '--reporter=dot',
    '--silent=passed-only',
    '--reporter=json',
    `--outputFile.json=${reportOf(suite)}`,
    ...files,
  ),
  count: (): Count => {
    const { numPassedTests, numFailedTests, numPendingTests, numTodoTests } = readReport(suite);
    return { passed: numPassedTests, failed: numFailedTests, skipped: numPendingTests + numTodoTests };
  },
});

export const UNIT_TESTS = unitTests('unit and property tests', 300, 'unit', [
  '--mode=sample',
  ...SWEEPS.map((file) => `--exclude=${file}`),
]);

/** The test files of which `npm test` runs only a sample. */
const sampledFiles = (): string[] =>
  globSync('{src,mocks,scripts,bench}/**/*.test.{ts,tsx}', { cwd: root }).filter((file) =>
    /\b(sampled|IS_SAMPLE)\b/.test(readFileSync(join(root, file), 'utf8')),
  );

export const sweepTests = (): Step => ({
  ...unitTests('sweeps and whole tables', 900, 'sweeps', [...SWEEPS, ...sampledFiles()]),
  minutes: 45,
});

export const swarm = (runs: number, full: number, budget: number): Step => ({
  name: 'swarm',
  budget,
  args: ['scripts/swarm.ts', '--runs', String(runs), '--full', String(full), '--seed', 'ci'],
});

/** The journeys whose names end in `@main`, or all others. */
export const journeys = (which: 'main' | 'other', budget: number): Step => ({
  name: `${which} journeys`,
  budget,
  args: [
    tool('@playwright', 'test', 'cli.js'),
    'test',
    which === 'main' ? '--grep' : '--grep-invert',
    '@main',
  ],
  count: (): Count => {
    const { expected, flaky, unexpected, skipped } = readReport('e2e').stats;
    return { passed: expected + flaky, failed: unexpected, skipped };
  },
  minutes: 45,
});
