import { expect, it } from 'vitest';
import { smallSamples, productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { createEngine } from '../engine.ts';
import { randomHistory } from '../testing/random-history.ts';
import { memoryReserve, overCommittedIn } from './memory-reserve.ts';

it('given two sites with two nodes each, when one node has no room for the machines of its neighbor, then the other site is no reserve', () => {
  const { world } = createEngine(productDatacenter('four-in-two-sites'));
  const hosts = Object.values(world.hosts).filter(({ cluster }) => cluster !== null);
  const busy = hosts.find(({ vms }) => vms.length > 0)!;
  const neighbor = hosts.find((host) => host !== busy && host.site === busy.site)!;
  expect(memoryReserve(world, busy.cluster!).isOverCommitted).toBe(false);
  neighbor.pressureMB = neighbor.ramMB;
  expect(memoryReserve(world, busy.cluster!)).toMatchObject({ isOverCommitted: true, survives: 0 });
});

it('given random histories, then the details of a cluster never deny that it is over-committed', () => {
  for (let run = 0; run < sampleSize(30, 600); run += 1) {
    const { world } = randomHistory(`reserve-${run}`, smallSamples()).engine;
    const denied = overCommittedIn(world).filter(
      ({ cluster }) => !memoryReserve(world, cluster).isOverCommitted,
    );
    expect(denied, `reserve-${run}`).toEqual([]);
  }
});
