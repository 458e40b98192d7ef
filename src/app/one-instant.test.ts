import { expect, it } from 'vitest';
import { answer } from '../simulation/engine/answers/queries.ts';
import { createEngine } from '../simulation/engine/engine.ts';
import { productDatacenter } from '../testing/datacenters/product-datacenters.ts';
import { createLab } from '../simulation/worker/testing/lab.ts';
import { openTab } from '../console/datacenters/testing/browser.ts';

it('given a failover at 100x, then each frame has the services and the cost of its own instant', async () => {
  const worker = await createLab();
  const { link, store, until, advance } = await openTab(worker);
  await advance(1_000);
  const twin = createEngine(productDatacenter('reference'));
  const kill = { fault: { kind: 'nodePowerLoss', host: 'host:1' } } as const;
  twin.runUntil(store.getState().at);
  twin.order('injectFault', kill);
  await until(link.send('injectFault', kill));
  await until(link.transport({ kind: 'speed', speed: 100 }));
  await until(link.transport({ kind: 'play' }));
  const counts = new Set<number>();
  for (let frame = 0; frame < 50; frame += 1) {
    worker.clock.turn(100);
    const { at, impact } = store.getState();
    twin.runUntil(at);
    expect(impact).toEqual({
      services: answer(twin, 'serviceTroubles', {}),
      work: answer(twin, 'work', {}),
      business: answer(twin, 'businessImpact', {}),
    });
    counts.add(impact!.services.troubled.length);
  }
  expect(counts.size).toBeGreaterThan(2);
  expect(counts).toContain(0);
});
