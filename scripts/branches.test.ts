/**
 * The linter allows a function 20 branches. `oxlint-suppressions.json` counts, by file, the functions that have more. The
 * linter fails if a file has more or fewer of them than are listed; these tests cover what it does not notice.
 */
import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import listed from '../oxlint-suppressions.json' with { type: 'json' };
import { sumOf } from '../src/lib/format/numbers.ts';

/** Lower this after `npx oxlint --prune-suppressions`. Never raise it: split the new function instead. */
const EXCEPTIONS = 90;

it('given the exceptions to the limit of branches, then none was added', () => {
  const rules = Object.values(listed).flatMap((file) => Object.values(file));
  expect(sumOf(rules, ({ count }) => count)).toBe(EXCEPTIONS);
});

it('given the exceptions to the limit of branches, then each of their files exists', () => {
  expect(Object.keys(listed).filter((file) => !existsSync(file))).toEqual([]);
});
