import { expect, it } from 'vitest';
import { activePaths, defaultPolicy } from './fabrics.ts';

it.each([
  ['fc-8g', 1],
  ['iscsi-2x1g', 2],
  ['iscsi-25g', 2],
  ['fc-16g', 2],
  ['fc-32g', 2],
] as const)('given %s and no policy in the file, then %i of two paths carry I/O (R-602)', (fabric, paths) => {
  expect(activePaths({ fabric, mpio: defaultPolicy(fabric), nics: [], pathsLost: 0 })).toBe(paths);
});
