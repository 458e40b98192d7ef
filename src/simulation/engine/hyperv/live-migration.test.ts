/** What live migration asks for, and what it makes of a machine that changes its memory faster than it is copied. */
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../domain/scenario.ts';
import { createEngine, type Engine } from '../engine.ts';
import { checkInvariants } from '../invariants.ts';
import { datacenter } from '../testing/datacenters.ts';
import { accepted, eventsOf, firstAt, hostNamed, inject, kill, vmNamed } from '../testing/run.ts';

const opened = (change: (scenario: Scenario) => void = () => {}): Engine => {
  const scenario = datacenter({ nodes: 3, vmsPerNode: 1, os: '2008R2', vm: () => ({ app: 'none' }) });
  change(scenario);
  return createEngine(scenario, { seed: 'live' });
};

const startMigration = (engine: Engine, vm = 'VM01', to = 'NODE2') =>
  engine.order('liveMigrate', { vm: vmNamed(engine, vm), to: hostNamed(engine, to) });

describe('a live migration is refused', () => {
  it.each([
    ['processor-unfit', ({ hosts }: Scenario) => (hosts[1]!.cpu = { vendor: 'AMD', family: 'Opteron' })],
    ['several-in-group', ({ vms }: Scenario) => Object.assign(vms[1]!, { luns: vms[0]!.luns, on: 'NODE1' })],
    [
      'no-common-subnet',
      ({ hosts }: Scenario) => hosts[1]!.nics.forEach((nic) => (nic.subnet = '10.9.0.0/24')),
    ],
  ] as const)('%s, and changes nothing', (because, change) => {
    const engine = opened(change);
    expect(startMigration(engine)).toMatchObject({ ok: false, because });
    expect(eventsOf(engine, 'ordered')).toEqual([]);
  });
});

describe('a live migration under way', () => {
  it('given two other nodes, when a second one needs one of the busy two, then it waits; with neither it begins at once', () => {
    const engine = opened(({ hosts, clusters }) => {
      hosts.push({ ...hosts[2]!, name: 'NODE4' });
      clusters[0]!.nodes.push('NODE4');
    });
    accepted(engine, 'liveMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE2') });
    expect(startMigration(engine, 'VM03', 'NODE2').ok).toBe(true);
    expect(Object.keys(engine.world.migrations)).toHaveLength(1);
    // The next order takes the place of the one that waits.
    expect(startMigration(engine, 'VM03', 'NODE4').ok).toBe(true);
    expect(Object.keys(engine.world.migrations)).toHaveLength(2);
    expect(eventsOf(engine, 'jobFailed')).toHaveLength(1);
  });

  it('given a target that lost its power and is not missed yet, then no memory is reserved there, and it runs on', () => {
    const engine = opened();
    engine.runUntil(10_000);
    kill(engine, 'NODE2');
    accepted(engine, 'liveMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE2') });
    engine.runUntil(60_000);
    expect(eventsOf(engine, 'liveShellReady')).toEqual([]);
    expect(eventsOf(engine, 'liveMigrationFailed').map(({ at, data }) => [at, data!.reason])).toEqual([
      [11_000, 'the target is not responding'],
    ]);
    expect(engine.world.vms[vmNamed(engine, 'VM01')]!.phase).toMatchObject({ kind: 'running' });
  });

  it('given one that waits, when its host shuts down cleanly and sends it there, then its job says that it is there', () => {
    const engine = opened();
    accepted(engine, 'liveMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE2') });
    accepted(engine, 'liveMigrate', { vm: vmNamed(engine, 'VM03'), to: hostNamed(engine, 'NODE1') });
    accepted(engine, 'stopClusterService', { host: hostNamed(engine, 'NODE3') });
    engine.runUntil(5 * 60_000);
    expect(engine.world.vms[vmNamed(engine, 'VM03')]!.lastHost).toBe(hostNamed(engine, 'NODE1'));
    expect(eventsOf(engine, 'liveMigrationNotStarted').map(({ data }) => data!.reason)).toEqual([
      'NODE1 is already its host',
    ]);
  });

  it('given a machine that is copied, when it or its group is to do something else, then the refusal says what it is in', () => {
    const engine = opened();
    const vm = vmNamed(engine, 'VM01');
    accepted(engine, 'liveMigrate', { vm, to: hostNamed(engine, 'NODE2') });
    engine.runUntil(5_000);
    const refused = { because: 'operation-pending', facts: { group: 'VM01', state: 'in a live migration' } };
    expect(engine.order('shutDownVm', { vm })).toMatchObject(refused);
    expect(engine.order('offlineGroup', { group: engine.world.vms[vm]!.group! })).toMatchObject(refused);
  });

  it('given others that never end, then one that waits is given up after 15 minutes', () => {
    const engine = opened(({ hosts, vms }) => {
      for (const host of hosts) host.ramMB = 524_288;
      Object.assign(vms[0]!, { ramMB: 262_144, usedMB: 1 });
    });
    accepted(engine, 'liveMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE2') });
    accepted(engine, 'liveMigrate', { vm: vmNamed(engine, 'VM03'), to: hostNamed(engine, 'NODE2') });
    engine.runUntil(20 * 60_000);
    expect(eventsOf(engine, 'liveMigrationNotStarted').map(({ at, data }) => [at, data!.reason])).toEqual([
      [15 * 60_000, 'other live migrations kept the nodes busy for 15 minutes'],
    ]);
  });

  it('given memory that changes nowhere, then it takes what 2048 MB take at 110 MB/s, and two seconds', () => {
    const engine = opened();
    accepted(engine, 'liveMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE2') });
    engine.runUntil(60_000);
    expect(eventsOf(engine, 'liveMigrationCompleted')[0]!.at).toBe(2_000 + Math.ceil((2_048 / 110) * 1000));
    expect(checkInvariants(engine.world)).toEqual([]);
  });

  it('given its host gave its LUN up, when it has moved before somebody looked, then nothing fails at the target', () => {
    const engine = opened();
    const vm = vmNamed(engine, 'VM01');
    const lun = engine.world.vms[vm]!.luns[0]!;
    engine.runUntil(1_000);
    inject(engine, { kind: 'lunPathLoss', host: hostNamed(engine, 'NODE1'), lun });
    engine.runUntil(42_000);
    accepted(engine, 'liveMigrate', { vm, to: hostNamed(engine, 'NODE2') });
    engine.runUntil(120_000);
    expect(firstAt(engine, 'lunRemoved')).toBeLessThan(firstAt(engine, 'liveMigrationCompleted'));
    expect(eventsOf(engine, 'resourceFailed')).toEqual([]);
  });

  it('given a slow copy of a machine that changes much, then the tenth round is the last, and the pause longer', () => {
    const engine = opened(({ vms }) => {
      for (const vm of vms) Object.assign(vm, { app: 'sql-server', ramMB: 8_192, usedMB: 8_000 });
    });
    accepted(engine, 'liveMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE2') });
    for (const key of Object.keys(engine.world.links))
      if (key.endsWith('send')) engine.world.links[key]!.capacity = 0.025;
    engine.runUntil(10_000_000);
    expect(eventsOf(engine, 'liveRound').length).toBe(9);
    const [paused] = eventsOf(engine, 'livePaused');
    expect(eventsOf(engine, 'liveMigrationCompleted')[0]!.at - paused!.at).toBeGreaterThan(1_000);
  });
});
