/**
 * A check that never fails checks nothing. For each rule of `docs/rules/what-always-holds.md` one function of the engine is replaced by
 * a slip that breaks this rule and no other, and the watch over the run must say so by its number.
 */
import { describe, expect, it } from 'vitest';
import type * as datacenters from '../../simulation/engine/testing/datacenters.ts';
import type * as watching from '../../simulation/engine/testing/watched.ts';
import type { Breach, Tools } from './breaches/breach.ts';
import { BREACHES } from './breaches.ts';
import { withSwitches } from './replaced-exports.ts';
import { ALWAYS } from './documented-rules.ts';

const { exports: tools, replacing } = await withSwitches<Tools & typeof datacenters & typeof watching>(
  BREACHES,
  ['watched', 'datacenters', 'after-healing', 'same-way'].map(
    (name) => `simulation/engine/testing/${name}.ts`,
  ),
);

/** What is false in the end: numbers of rules, or the words of what has none. */
const play = ({ in: { but, ...shape }, play: act }: Breach): string[] => {
  const scenario = tools.datacenter({ nodes: 3, vmsPerNode: 1, ...shape });
  but?.(scenario);
  const run = tools.watched(scenario, { hashed: 1 });
  if (run.sound()) act(run, tools);
  return run.wrong;
};

describe('what always holds', () => {
  it.each(BREACHES.map((one) => [`${one.rule} ${one.slip}`, one] as const))('%s', (_, breach) => {
    expect(play(breach)).toEqual([]);
    const wrong = replacing(breach, () => play(breach));
    const numbers = wrong.map((text) => /\b[A-Z]-\d\d\b/.exec(text)?.[0] ?? text);
    expect([...new Set(numbers)]).toEqual([breach.rule]);
  });

  const rows = ALWAYS.map(({ number }) => number).filter((number) => /^[IL]/.test(number));

  it('every row of the table is broken by a slip', () => {
    expect(rows.filter((id) => !BREACHES.some(({ rule }) => rule === id))).toEqual([]);
  });
});
