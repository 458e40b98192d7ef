/** What happens later must not change what an earlier time has cost. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { MINUTE, type SimMs } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { withSeed, type Engine } from '../../simulation/engine/engine.ts';
import type { CaseFile } from '../random-runs/case-file.ts';
import { historyOf } from './shrunk.ts';

/** Asks a copy, which has no cached samples of the load, like a datacenter after a reload. */
const costUntil = ({ world }: Engine, to: SimMs): number =>
  answer(withSeed(world, world.seed), 'cost', { from: 0, to }).total;

it.each([
  ['the LUNs return to a slow array', 'a-failback-to-an-array-that-rebuilds'],
  ['the LUNs leave a slow array', 'slow-work-before-a-failback'],
  ['another node of a guest cluster becomes active', 'a-slow-node-that-was-active-before'],
  ['a service first needs the database', 'a-web-server-that-first-starts-later'],
])('given an outage, when %s, then each earlier time costs what it did', (_, name) => {
  const file = JSON.parse(readFileSync(new URL(`found/${name}.json`, import.meta.url), 'utf8')) as CaseFile;
  const { engine } = historyOf(file)!;
  const { stages, normalAt } = answer(engine, 'wayBack', {});
  const costs = new Map<SimMs, number>();
  for (const { at, name: action, args } of stages.flatMap(({ steps }) => steps)) {
    engine.runUntil(at);
    costs.set(at, costUntil(engine, at));
    expect(engine.order(action, args as never).ok).toBe(true);
  }
  engine.runUntil(normalAt + 10 * MINUTE);
  expect(Math.max(...costs.values())).toBeGreaterThan(100);
  for (const [at, cost] of costs) expect(costUntil(engine, at)).toBeCloseTo(cost, 2);
});
