import { expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../../domain/units.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { createEngine } from '../../engine.ts';
import { accepted, hostNamed } from '../../testing/run.ts';

it('given a restarted node that gets a volume back, then that is not Online for seconds only, and no machine is down', () => {
  const engine = createEngine(productDatacenter('three-nodes'));
  const { world } = engine;
  accepted(engine, 'evacuateNode', { host: hostNamed(engine, 'HVNODE03') });
  engine.runUntil(5 * MINUTE);
  accepted(engine, 'restartHost', { host: hostNamed(engine, 'HVNODE02') });
  engine.runUntil(8 * MINUTE);
  const disk = Object.values(world.resources).find(({ name }) => name === 'Disk Volume2')!.id;
  const states: string[] = [];
  while (world.now < 20 * MINUTE) {
    engine.runUntil(world.now + SECOND);
    states.push(world.resources[disk].state);
    expect(Object.values(world.vms).filter(({ outage }) => outage !== null)).toEqual([]);
  }
  expect(states).toContain('OfflinePending');
  // Going offline, changing the owner and coming online take 4.5 s together.
  expect(states.filter((state) => state !== 'Online').length).toBeLessThanOrEqual(5);
  expect(world.nodes[world.groups[world.resources[disk].group].owner!].name).toBe('HVNODE02');
});
