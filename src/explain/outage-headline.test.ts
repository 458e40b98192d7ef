import { expect, it } from 'vitest';
import { MINUTE, SECOND } from '../domain/units.ts';
import { named } from '../engine/checks/names.ts';
import { openDatacenter } from './testing/datacenter.ts';

it('given machines that were back long before the others, then the wait is only that of the longest', () => {
  const lab = openDatacenter('three-nodes');
  const { world } = lab.engine;
  lab.after(MINUTE);
  lab.inject({ kind: 'virtualNetworkMissing', host: named(world, 'hosts', 'HVNODE02')!.id });
  lab.after(40 * SECOND);
  lab.inject({ kind: 'lunLost', lun: named(world, 'luns', 'Volume1')!.id });
  lab.after(21 * MINUTE + 20 * SECOND);
  lab.engine.order('healFault', { fault: Object.values(world.faults).at(-1)!.id });
  lab.after(10 * MINUTE);
  const { sentence, detail } = lab.headline();
  expect(`${sentence} ${detail}`).toMatch(/8 virtual machines are available again after up to 2\d min/);
});
