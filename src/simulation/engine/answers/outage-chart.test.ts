import { expect, it } from 'vitest';
import { runToCompletion } from '../../../lib/slices.ts';
import { MINUTE } from '../../domain/units.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { createEngine } from '../engine.ts';
import { presentOutageChart } from './outage-chart.ts';

it('given a node that is paused twice and resumed once, then its lane has both times', () => {
  const engine = createEngine(productDatacenter('reference'));
  for (const name of ['pauseNode', 'resumeNode', 'pauseNode'] as const) {
    engine.runUntil(engine.world.now + MINUTE);
    engine.order(name, { host: 'host:2' });
  }
  engine.runUntil(5 * MINUTE);
  const bars = [
    { from: MINUTE, to: 2 * MINUTE },
    { from: 3 * MINUTE, to: 5 * MINUTE },
  ];
  expect(runToCompletion(presentOutageChart(engine.world)).away).toMatchObject([
    { name: 'HVNODE02', result: 'Paused', bars },
  ]);
});
