import { describe, expect, it } from 'vitest';
import { maxRunningVms } from '../../domain/versions/limits.ts';
import { createEngine } from '../engine.ts';
import { datacenter } from '../testing/datacenters.ts';
import { accepted, eventsOf, kill, vmNamed } from '../testing/run.ts';

describe('how many virtual machines a host runs', () => {
  it.each([
    [16, false, '2008', 128],
    [16, true, '2008', 192],
    [24, false, '2008', 192],
    [16, true, '2008R2', 384],
  ] as const)('%d processors, update %s, %s: %d', (logicalCpus, processorUpdate, os, max) => {
    expect(maxRunningVms({ logicalCpus, processorUpdate }, os)).toBe(max);
  });

  it('given a node of 2008 that has 128, when one more is to start there, then it fails and moves on to another node', () => {
    const scenario = datacenter({ nodes: 2, vmsPerNode: 65, ramMB: 64, hostRamMB: 65_536 });
    const engine = createEngine(scenario);
    accepted(engine, 'turnOffVm', { vm: vmNamed(engine, 'VM02') });
    engine.runUntil(1_000);
    kill(engine, 'NODE1');
    engine.runUntil(200_000);
    expect(engine.world.hosts['host:2']!.vms).toHaveLength(128);
    expect(eventsOf(engine, 'vmTooMany').length).toBeGreaterThan(0);
  });
});
