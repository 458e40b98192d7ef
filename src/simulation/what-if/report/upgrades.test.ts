import { expect, it } from 'vitest';
import { HOUR } from '../../domain/units.ts';
import { createEngine } from '../../engine/engine.ts';
import { accepted } from '../../engine/testing/run.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { upgradesSince } from './upgrades.ts';

it('given an upgrade, then the report names the versions in mixed mode, and after the functional level', () => {
  const engine = createEngine(productDatacenter('windows-server-2016'));
  const upgradesIn = upgradesSince(engine.world);
  accepted(engine, 'upgradeCluster', { cluster: 'cluster:1', installMinutes: 60 });
  expect(upgradesIn(engine.world)).toEqual([]);
  engine.runUntil(2 * HOUR);
  expect(upgradesIn(engine.world)).toEqual([
    'HVCLUSTER01 from Windows Server 2016 to 2019 on 1 of 4 nodes, at the functional level of 2016',
  ]);
  engine.runUntil(8 * HOUR);
  accepted(engine, 'updateFunctionalLevel', { cluster: 'cluster:1' });
  expect(upgradesIn(engine.world)).toEqual(['HVCLUSTER01 from Windows Server 2016 to 2019']);
});
