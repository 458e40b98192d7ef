import { describe, expect, it } from 'vitest';
import { createEngine, type Engine } from '../../engine.ts';
import { datacenter, nodeName } from '../../testing/datacenters.ts';
import { accepted, eventsOf, firstAt, hostNamed, inject, kill, vmNamed } from '../../testing/run.ts';

const MINUTES = 60_000;

const healAll = (engine: Engine) => {
  for (const fault of Object.values(engine.world.faults)) accepted(engine, 'healFault', { fault: fault.id });
};

/** Which host runs each VM, by name. */
const places = (engine: Engine): Record<string, string> =>
  Object.fromEntries(
    Object.values(engine.world.vms).map(({ name, phase }) => [
      name,
      'on' in phase ? engine.world.hosts[phase.on].name : phase.kind,
    ]),
  );

it('given a host of the Standard edition, when it is added to a cluster, then this is refused', () => {
  const scenario = datacenter({ nodes: 3, vmsPerNode: 0 });
  scenario.clusters[0]!.nodes.pop();
  scenario.hosts[2]!.edition = 'Standard';
  expect(createEngine(scenario).order('addNode', { cluster: 'cluster:1', host: 'host:3' })).toMatchObject({
    because: 'edition-cannot-cluster',
  });
});

describe('forming', () => {
  it('given all hosts get power at one instant, when they have booted, then all become Up together (R-16)', () => {
    const engine = createEngine(datacenter({ nodes: 5, vmsPerNode: 1, quorumModel: 'NM' }));
    const before = places(engine);
    for (let i = 0; i < 5; i += 1) kill(engine, nodeName(i));
    engine.runUntil(MINUTES);
    healAll(engine);
    engine.runUntil(10 * MINUTES);
    const up = [...eventsOf(engine, 'clusterFormed'), ...eventsOf(engine, 'nodeJoined')];
    expect(up.map(({ at }) => at)).toEqual(Array(5).fill(MINUTES + 183_000));
    expect(places(engine)).toEqual(before);
  });
});

describe('joining', () => {
  it('given a member has died unnoticed, when another node wants in, then it waits until that member is removed (R-15)', () => {
    const engine = createEngine(datacenter({ nodes: 4, vmsPerNode: 1 }));
    kill(engine, 'NODE4');
    engine.runUntil(MINUTES);
    healAll(engine);
    const joinsAt = MINUTES + 180_000 + 5_000;
    engine.runUntil(joinsAt - 2_500);
    kill(engine, 'NODE3');
    engine.runUntil(10 * MINUTES);
    const removed = eventsOf(engine, 'nodeRemoved').at(-1)!;
    expect(removed).toMatchObject({ at: joinsAt + 4_000 });
    // It asks every second; at the instant of the decision itself it is too early.
    expect(firstAt(engine, 'nodeJoined')).toBe(joinsAt + 5_000);
  });
});

describe('an adapter that fails', () => {
  it('given no other node on its network, then it is reported by the heartbeat of a subnet', () => {
    const scenario = datacenter({ nodes: 3, vmsPerNode: 1 });
    for (const host of [scenario.hosts[0]!, scenario.hosts[2]!])
      host.nics = host.nics.filter(({ network }) => network !== 'Private');
    scenario.clusters[0]!.heartbeat = { delayMs: 2_000, threshold: 9 };
    const engine = createEngine(scenario);
    const { id: network } = Object.values(engine.world.networks).find(({ name }) => name === 'Private')!;
    inject(engine, { kind: 'nicFailure', host: hostNamed(engine, 'NODE2'), network, adapter: 'all' });
    engine.runUntil(MINUTES);
    expect(eventsOf(engine, 'interfaceFailed').map(({ at }) => at)).toEqual([18_000]);
  });
});

describe('a regroup', () => {
  it('given it runs, when a quick migration is requested, then nothing is saved before the quorum decision (R-33)', () => {
    const engine = createEngine(datacenter({ nodes: 3, vmsPerNode: 1 }));
    kill(engine, 'NODE3');
    engine.runUntil(5_300);
    accepted(engine, 'quickMigrate', { vm: vmNamed(engine, 'VM02'), to: hostNamed(engine, 'NODE1') });
    engine.runUntil(5 * MINUTES);
    expect(firstAt(engine, 'vmSaving')).toBe(firstAt(engine, 'quorumKept'));
    expect(eventsOf(engine, 'migrationCompleted')).toHaveLength(1);
  });

  it('given a second pair goes down in its opening, then both nodes go in one regroup (R-30)', () => {
    const scenario = datacenter({ nodes: 5, vmsPerNode: 1, quorumModel: 'NM' });
    scenario.clusters[0]!.heartbeat = { delayMs: 250, threshold: 5 };
    const engine = createEngine(scenario);
    kill(engine, 'NODE5');
    engine.runUntil(100);
    kill(engine, 'NODE4');
    engine.runUntil(MINUTES);
    expect(eventsOf(engine, 'peerDown').map(({ at }) => at)).toEqual([1_250, 1_500]);
    expect(eventsOf(engine, 'regroupStarted')).toHaveLength(1);
    expect(eventsOf(engine, 'nodeRemoved').map(({ at }) => at)).toEqual([2_250, 2_250]);
  });

  it('given a pair goes down after its opening, then it starts again from there (R-30)', () => {
    const engine = createEngine(datacenter({ nodes: 5, vmsPerNode: 1, quorumModel: 'NM' }));
    // Heartbeats 1 s apart: the opening lasts from 5.0 s to 5.5 s; the next threshold is reached at 6.0 s.
    kill(engine, 'NODE5');
    engine.runUntil(5_600);
    kill(engine, 'NODE4');
    engine.runUntil(MINUTES);
    expect(eventsOf(engine, 'regroupStarted').map(({ at }) => at)).toEqual([5_000, 11_000]);
    expect(eventsOf(engine, 'nodeRemoved').map(({ at }) => at)).toEqual([6_000, 12_000]);
  });

  it('given a challenge for the witness runs, when another member falls silent, then it is dropped (R-34)', () => {
    const engine = createEngine(datacenter({ nodes: 6, vmsPerNode: 1 }));
    for (const name of ['NODE1', 'NODE5', 'NODE6']) kill(engine, name);
    engine.runUntil(3_500);
    expect(eventsOf(engine, 'arbitrationStarted')).toHaveLength(0);
    engine.runUntil(6_100);
    expect(eventsOf(engine, 'arbitrationStarted')).toHaveLength(1);
    kill(engine, 'NODE4');
    engine.runUntil(MINUTES);
    expect(eventsOf(engine, 'arbitrationWon')).toHaveLength(0);
    // Two of seven votes and the witness are not enough.
    expect(eventsOf(engine, 'quorumLost')).toMatchObject([
      { at: 13_000, data: { votes: 2, total: 7, need: 4 } },
    ]);
  });
});
