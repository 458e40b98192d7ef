/** How long a host waits for its virtual machines when it shuts down. */
import { expect, it } from 'vitest';
import type { ClusterOs } from '../../../domain/versions/cluster-os.ts';
import { MINUTE } from '../../../domain/units.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { accepted } from '../../testing/run.ts';

const host = 'host:3';

const opened = (os: ClusterOs, gigabytes: number, shutdownGraceMs?: number): Engine => {
  const scenario = datacenter({ nodes: 3, vmsPerNode: 0, os, hostRamMB: gigabytes * 1_024 });
  if (shutdownGraceMs !== undefined) scenario.hosts[2]!.shutdownGraceMs = shutdownGraceMs;
  return createEngine(scenario);
};

const minutesOf = ({ world }: Engine): number => world.hosts[host]!.shutdownGraceMs / MINUTE;

it.each<[ClusterOs, number, number]>([
  ['2008', 128, 20],
  ['2008R2', 8, 20],
  ['2008R2', 16, 25],
  ['2008R2', 64, 100],
  ['2008R2', 128, 200],
])('given a node of %s with %i GB, then it waits up to %i minutes', (os, gigabytes, minutes) => {
  expect(minutesOf(opened(os, gigabytes))).toBe(minutes);
});

it.each([
  ['no time in the file', undefined, [200, 20, 200]],
  ['20 minutes in the file', 20 * MINUTE, [20, 20, 20]],
])('given %s, when an R2 node is evicted and added again, then only a default changes', (_, ms, minutes) => {
  const engine = opened('2008R2', 128, ms);
  const seen = [minutesOf(engine)];
  accepted(engine, 'evictNode', { host });
  engine.runUntil(MINUTE);
  seen.push(minutesOf(engine));
  accepted(engine, 'addNode', { cluster: 'cluster:1', host });
  engine.runUntil(2 * MINUTE);
  expect([...seen, minutesOf(engine)]).toEqual(minutes);
});
