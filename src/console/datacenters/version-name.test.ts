import { expect, it } from 'vitest';
import { nextNumberedName } from './version-name.ts';

it.each([
  ['Branch', [], 'Branch (2)'],
  ['Branch (2)', ['Branch'], 'Branch (3)'],
  ['Branch', ['Branch (2)', 'Branch (3)'], 'Branch (4)'],
  ['x'.repeat(100), [], `${'x'.repeat(96)} (2)`],
])('given %s among %j, when it is changed, then the result is named %s', (name, taken, next) => {
  expect(nextNumberedName(name, taken)).toBe(next);
});
