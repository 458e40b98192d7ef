import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { DAY } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { productDatacenter } from './product-datacenters.ts';

const SAMPLES = readdirSync('public/datacenters').map((file) => file.replace('.json', ''));

// The timed actions of a sample are its subject, and are not given here.
// A large datacenter samples its load for only a few days back, so each day is asked for apart.
it.each(SAMPLES)('given %s, when it is left alone for a week, then nothing is down, slow or lost', (name) => {
  const engine = createEngine(productDatacenter(name));
  for (let to = DAY; to <= 7 * DAY; to += DAY) {
    engine.runUntil(to);
    const { items } = answer(engine, 'serviceOutages', { from: to - DAY });
    expect(items.map(({ name: service, from, cause }) => `${service} at ${from}: ${cause}`)).toEqual([]);
    expect(answer(engine, 'cost', { from: to - DAY })).toMatchObject({ total: 0, isComplete: true });
  }
  expect(answer(engine, 'outages', {}).outages).toEqual([]);
});
