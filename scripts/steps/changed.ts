/** Chooses what `npm run test:quick` checks after a change of some files. */
import { posix } from 'node:path';

/** Tests of whole folders, which stand somewhere else. */
const DISTANT: readonly [changed: RegExp, tests: string][] = [
  [/^(src|mocks)\/.*\.tsx?$/, 'scripts/layers.test.ts'],
  [/^(src\/(lib|simulation\/(domain|engine|scenario))|scenarios)\//, 'scripts/golden.test.ts'],
  [/\.md$|^public\/|^src\/(api|simulation\/scenario)\//, 'scripts/docs/'],
];

/**
 * The tests in the folder of a file, or in the nearest folder above it that has some. Following imports instead would
 * choose most of the suite for most files.
 */
const testsBeside = (file: string, tests: readonly string[]): string[] => {
  const folder = posix.dirname(file);
  const beside = tests.filter((test) => posix.dirname(test) === folder);
  return beside.length > 0 || folder === '.' ? beside : testsBeside(folder, tests);
};

/** `tests`: all files of unit tests. Returns the files to lint, and the paths of the tests to run. */
export const choiceFor = (changed: readonly string[], tests: readonly string[]) => {
  const linted = changed.filter(
    (file) => /\.(tsx?|mjs)$/.test(file) && !file.startsWith('scripts/fixtures/'),
  );
  const near = linted.flatMap((file) => (tests.includes(file) ? file : testsBeside(file, tests)));
  const distant = DISTANT.filter(([pattern]) => changed.some((file) => pattern.test(file)));
  return { linted, tested: [...new Set([...near, ...distant.map(([, path]) => path)])] };
};
