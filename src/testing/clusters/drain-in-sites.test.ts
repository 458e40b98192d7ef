import { expect, it } from 'vitest';
import { DEFAULT_UPDATE } from '../../simulation/domain/hosts/updates.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { accepted, eventsOf, hostNamed, kill } from '../../simulation/engine/testing/run.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';

it('given the last node of a site, when an Updating Run drains it, then the Cluster Group leaves and the reason names the site', () => {
  const engine = createEngine(productDatacenter('four-in-two-sites'));
  const { world } = engine;
  kill(engine, 'HV-A1');
  engine.runUntil(10 * MINUTE);
  accepted(engine, 'updateCluster', { cluster: 'cluster:1', ...DEFAULT_UPDATE });
  engine.runUntil(60 * MINUTE);
  const left = eventsOf(engine, 'roleNotDrained').map(({ ids }) => world.groups[ids.group!].kind);
  expect(new Set(left)).toEqual(new Set(['vm']));
  const { owner } = world.groups[world.clusters['cluster:1'].coreGroup];
  expect(world.nodes[owner!].host).toBe(hostNamed(engine, 'HV-B1'));
  // A drain goes by priority, so the domain controller is the first that cannot move.
  expect(eventsOf(engine, 'updateStopped')[0].data!.reason).toContain(
    'HV-B1 cannot reach LUN-DC02, which is in another site',
  );
});
