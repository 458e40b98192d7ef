import { expect, it } from 'vitest';
import type { Fault } from '../../../simulation/domain/faults.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { redactRecords } from './records.ts';

const seenAfter = (...faults: Fault[]) => {
  const engine = createEngine(productDatacenter('replica'));
  engine.runUntil(100_000);
  for (const fault of faults) engine.order('injectFault', { fault });
  engine.runUntil(200_000);
  return redactRecords('vms', [engine.world.vms['vm:1']])[0].replica;
};

it('given a cut link in a drill, then a replica looks as before until its next log closes', () => {
  expect(seenAfter({ kind: 'siteLinkLoss', siteLink: 'siteLink:1' })).toEqual(seenAfter());
});
