/** Functions of the engine broken on purpose: what watches the runs must see each of them, or it watches nothing. */
import { describe, expect, it } from 'vitest';
import type * as hunting from '../random-runs/bug-hunt.ts';
import { PLANTED } from './planted-bugs.ts';
import { PLANTED_MODULES } from './planted-modules.ts';
import { withSwitches, type Fn } from './replaced-exports.ts';
import { sampleSize } from '../sample-size.ts';

const TRIED = await Promise.all(
  PLANTED_MODULES.slice(0, sampleSize(6, PLANTED_MODULES.length)).map(
    async ([floor, what, module, slip, seen, ...likely]) => {
      const [name] = Object.keys(slip(await import(new URL(`../../${module}`, import.meta.url).pathname)));
      return [floor, what, { file: `../../${module}`, name }, slip, seen, likely] as const;
    },
  ),
);

const { exports, replacing, actual } = await withSwitches<typeof hunting>(
  TRIED.map(([, , broken]) => broken),
  ['testing/random-runs/bug-hunt.ts'],
);
const { hunt, noticed } = exports;

describe('a function broken on purpose', () => {
  it.each(TRIED)('%s: %s: is caught', (_, __, broken, slip, seen, likely) => {
    const by = () => (slip(actual(broken.file)) as Record<string, Fn>)[broken.name];
    const caught = replacing({ ...broken, by }, () => hunt(seen, undefined, likely));
    expect(caught?.wrong ?? 'nothing was noticed').toMatch(noticed(seen));
  });

  it('is one of thirty planted bugs at least', () => {
    expect(PLANTED.length + PLANTED_MODULES.length).toBeGreaterThanOrEqual(30);
  });
});
