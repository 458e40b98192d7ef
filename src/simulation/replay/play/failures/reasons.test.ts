import { expect, it } from 'vitest';
import { downReasonsOf } from './reasons.ts';
import { createEngine } from '../../../engine/engine.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { MINUTE } from '../../../domain/units.ts';

it('given both nodes of one site without power on 2008, then the reason says why those of the other site do not help', () => {
  const engine = createEngine(productDatacenter('two-sites'));
  const { hosts, vms } = engine.world;
  for (const { id: host } of Object.values(hosts).filter(({ name }) => name.startsWith('HV-A')))
    engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host } });
  engine.runUntil(20 * MINUTE);
  const down = Object.values(vms).map(({ id }) => id);
  expect(downReasonsOf(engine.world, down)[0].text).toContain(
    'The nodes of another site cannot reach the disks',
  );
});
