/** Chooses what `npm run test:quick` checks after a change of some files. */

/**
 * Nearly every test imports these folders, so "all tests that import a changed file" would be the whole suite. A change
 * in them gets their own tests, and the traces show what it does to the simulation.
 */
const FOUNDATION = ['src/format/', 'src/domain/', 'src/protocol/', 'src/engine/'];

/** Tests that read files instead of importing them, so that no import leads to them. */
const READERS: readonly [reads: RegExp, tests: string][] = [
  [/^(src|mocks)\/.*\.tsx?$/, 'scripts/layers.test.ts'],
  [/^src\/(domain|protocol|engine)\//, 'scripts/compatibility/stored-shape.test.ts'],
  [/\.md$|^public\/|^src\/(domain|api|scenario)\//, 'scripts/docs/'],
];

export type Choice = {
  linted: string[];
  /** Files for which all tests run that import them, directly or not. */
  imported: string[];
  /** Paths below which all tests run. */
  tested: string[];
};

const isFoundation = (file: string): boolean => FOUNDATION.some((folder) => file.startsWith(folder));

export const choiceFor = (changed: readonly string[]): Choice => {
  const code = changed.filter((file) => /\.(tsx?|mjs)$/.test(file) && !file.startsWith('scripts/fixtures/'));
  const readers = READERS.filter(([reads]) => changed.some((file) => reads.test(file)));
  return {
    linted: code,
    imported: code.filter((file) => !isFoundation(file) && !file.startsWith('e2e/')),
    tested: [...(code.some(isFoundation) ? FOUNDATION : []), ...readers.map(([, tests]) => tests)],
  };
};
