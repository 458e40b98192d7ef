/** Power plans change what a host draws, and nothing else. */
import { expect, it } from 'vitest';
import type { PowerPlan } from '../../domain/hosts/power.ts';
import { HOUR, MINUTE } from '../../domain/units.ts';
import { createEngine } from '../engine.ts';
import { allEvents } from '../kernel/history.ts';
import { accepted, hostNamed, kill, vmNamed } from '../testing/run.ts';
import { datacenter } from '../testing/datacenters.ts';

/** Boots, a live migration, a failover and a boot storm, on processors that are shared and with times that are drawn. */
const history = (powerPlan: PowerPlan) => {
  const scenario = datacenter({
    nodes: 3,
    vmsPerNode: 6,
    os: '2008R2',
    profile: 'calibrated',
    jitter: true,
    vm: () => ({ vcpus: 4 }),
  });
  const hosts = scenario.hosts.map((host) => ({ ...host, powerPlan }));
  const engine = createEngine({ ...scenario, hosts });
  accepted(engine, 'liveMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE2') });
  engine.runUntil(5 * MINUTE);
  const { fault } = kill(engine, 'NODE2');
  engine.runUntil(20 * MINUTE);
  accepted(engine, 'healFault', { fault });
  engine.runUntil(HOUR);
  return allEvents(engine.world.history);
};

it('given another power plan on every host, when a node dies, then all happens as it did', () => {
  const balanced = history('balanced');
  expect(balanced.length).toBeGreaterThan(100);
  expect(history('highPerformance')).toEqual(balanced);
});
