import { expect, it } from 'vitest';
import { createEngine } from '../../../../simulation/engine/engine.ts';
import { datacenter } from '../../../../simulation/engine/testing/datacenters.ts';
import { beatText, crossesSubnets } from './heartbeat-text.ts';

const world = (subnet?: string) => {
  const scenario = datacenter({ nodes: 2, vmsPerNode: 1 });
  if (subnet !== undefined) scenario.hosts[1]!.nics[0]!.subnet = subnet;
  const { networks, hosts } = createEngine(scenario).world;
  return [Object.values(networks), Object.values(hosts)] as const;
};

it('given a port on a subnet of its own, then the cluster reaches over subnets, else not', () => {
  expect(crossesSubnets(...world())).toBe(false);
  expect(crossesSubnets(...world('10.9.0.0/24'))).toBe(true);
});

it('given the settings of a heartbeat, then they are a sentence with the time until a node is lost', () => {
  expect(beatText({ delayMs: 2_000, threshold: 7 })).toBe(
    'every 2 s; a node counts as lost after 7 missed in a row (14 s)',
  );
});
