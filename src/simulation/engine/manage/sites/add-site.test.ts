import { expect, it } from 'vitest';
import { DEFAULT_SITE } from '../../../domain/sites/new-site.ts';
import { MINUTE } from '../../../domain/units.ts';
import { referenceAt } from '../../../../testing/datacenters/reference.ts';
import { accepted } from '../../testing/run.ts';

it('given a cluster with a witness disk, when a site is added, then a file share is its witness, nothing goes down, and a failover waits for the first copy', () => {
  const engine = referenceAt();
  const { world } = engine;
  const disk = Object.values(world.luns).find(({ witness }) => witness)!;
  accepted(engine, 'addSite', { ...DEFAULT_SITE, cluster: 'cluster:1', hosts: null });
  engine.runUntil(world.now + MINUTE);
  expect(world.clusters['cluster:1']).toMatchObject({ quorumModel: 'NFSM', nodes: { length: 8 } });
  expect(world.luns[disk.id]).toMatchObject({ witness: false, cluster: null, mountedOn: null });
  expect(world.outages.past).toEqual([]);
  expect(Object.values(world.vms).filter(({ outage }) => outage !== null)).toEqual([]);
  expect(
    engine.order('failOverSite', { site: 'site:1', to: null, forced: false, updateDns: true }),
  ).toMatchObject({ ok: false, because: 'site-copy-unusable' });
});
