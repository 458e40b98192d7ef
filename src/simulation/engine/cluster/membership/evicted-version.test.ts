/** An evicted host keeps its version. */
import { expect, it } from 'vitest';
import { OS_KEYS } from '../../../domain/versions/cluster-os.ts';
import { MINUTE } from '../../../domain/units.ts';
import { createEngine } from '../../engine.ts';
import { versionOn } from '../../hardware/version.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { accepted } from '../../testing/run.ts';

it.each(OS_KEYS)('given a node of %s, when it is evicted, then its host runs that version', (os) => {
  const engine = createEngine(datacenter({ nodes: 3, vmsPerNode: 0, os }));
  accepted(engine, 'evictNode', { host: 'host:3' });
  engine.runUntil(MINUTE);
  expect([engine.world.hosts['host:3']!.cluster, versionOn(engine.world, 'host:3')]).toEqual([null, os]);
});
