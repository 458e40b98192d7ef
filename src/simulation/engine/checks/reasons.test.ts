import { expect, it } from 'vitest';
import { MINUTE } from '../../domain/units.ts';
import { answer } from '../answers/queries.ts';
import { createEngine } from '../engine.ts';
import { datacenter } from '../testing/datacenters.ts';
import { hostNamed, inject } from '../testing/run.ts';

it.each([
  ['nodePowerLoss', 'NODE2 is down'],
  ['partition', 'NODE2 is not an active member of the cluster'],
] as const)('given %s of the other node, then a machine stays because "%s"', (kind, why) => {
  const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 1 }));
  inject(engine, { kind, host: hostNamed(engine, 'NODE2') });
  engine.runUntil(10 * MINUTE);
  const { items } = answer(engine, 'departures', { host: hostNamed(engine, 'NODE1'), machines: 'move' })!;
  expect(items[0].why).toBe(why);
});
