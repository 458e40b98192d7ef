import { expect, it } from 'vitest';
import { PORT_PAYLOAD_MBPS } from '../../../domain/load/contention.ts';
import { HOUR } from '../../../domain/units.ts';
import { referenceAt } from '../../../../testing/datacenters/reference.ts';
import { capacityOfPorts } from '../../load/capacity.ts';
import { accepted } from '../../testing/run.ts';

it('given two added ports for virtual machines, then each adds bandwidth from its own instant on', () => {
  const engine = referenceAt();
  const { world } = engine;
  const start = world.now;
  const before = world.hosts['host:1'].nics.filter(({ purpose }) => purpose === 'guest').length;
  for (const hours of [1, 2]) {
    engine.runUntil(start + hours * HOUR);
    accepted(engine, 'addHostAdapter', { host: 'host:1', network: null });
  }
  const { at } = capacityOfPorts(world, 'host:1');
  expect([0, 1, 2].map((hours) => at(start + hours * HOUR) / PORT_PAYLOAD_MBPS - before)).toEqual([0, 1, 2]);
  const names = world.hosts['host:1'].nics.map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
});
