/** Clusters of guests (section 6): times of a failover, and what is switched off fails. */
import { describe, expect, it } from 'vitest';
import type { GuestClusterKind } from '../../domain/clusters/guest-clusters.ts';
import { APPS, type AppKey } from '../../domain/machines/guests.ts';
import { isServing } from '../../domain/machines/vm-status.ts';
import type { TimingProfileName } from '../../domain/scenario.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { createEngine, restoreEngine } from '../engine.ts';
import { checkInvariants } from '../invariants.ts';
import { stateHash } from '../kernel/hash.ts';
import { datacenter, type Shape } from '../testing/datacenters.ts';
import { diceOf } from '../testing/dice.ts';
import { accepted, eventsOf, firstAt, kill, vmNamed } from '../testing/run.ts';
import { wiring } from '../wiring/wiring.ts';

const lab = (shape: Partial<Shape> = {}, wires = wiring) =>
  createEngine(datacenter({ nodes: 2, vmsPerNode: 1, guests: {}, ...shape }), { wires });

const cluster = (engine: ReturnType<typeof lab>) => engine.world.guestClusters['guestCluster:1']!;

const ofKind = (kind: GuestClusterKind) =>
  kind === 'exchange-ccr' ? { kind, lun: null, quorumModel: 'NFSM' as const } : { kind };

describe('a failover inside the guests', () => {
  it.each([
    ['reference', 'sql-server-fci', 45],
    ['reference', 'exchange-scc', 240],
    ['reference', 'exchange-ccr', 120],
    ['reference', 'file-server', 20],
    ['calibrated', 'sql-server-fci', 18],
    ['calibrated', 'file-server', 16],
  ] as [TimingProfileName, GuestClusterKind, number][])(
    'in %s times, %s: %d s from when its node is missed',
    (profile, kind, seconds) => {
      const engine = lab({ profile, guests: ofKind(kind) });
      engine.runUntil(10_000);
      kill(engine, 'NODE1');
      engine.runUntil(400_000);
      expect(firstAt(engine, 'guestNodeRemoved')).toBe(15_000);
      expect(firstAt(engine, 'applicationOnline')).toBe(15_000 + seconds * 1_000);
      expect(cluster(engine).pastOutages[0]).toMatchObject({ from: 10_000, planned: false });
    },
  );

  it('given four nodes, when the next one dies on the way, then the one after it takes over', () => {
    const engine = lab({ nodes: 4 });
    accepted(engine, 'turnOffVm', { vm: vmNamed(engine, 'VM01') });
    engine.runUntil(10_000);
    accepted(engine, 'turnOffVm', { vm: vmNamed(engine, 'VM02') });
    engine.runUntil(100_000);
    expect(eventsOf(engine, 'applicationFailsOver').map(({ at, ids }) => [at, ids.vm])).toEqual([
      [5_000, 'vm:2'],
      [15_000, 'vm:3'],
    ]);
    expect(cluster(engine).application).toMatchObject({ kind: 'online', on: 'vm:3', since: 35_000 });
  });

  it('given a snapshot in the middle of one, when it continues from there, then it is the same', () => {
    const engine = lab();
    kill(engine, 'NODE1');
    engine.runUntil(12_000);
    const other = restoreEngine(engine.snapshot());
    for (const one of [engine, other]) one.runUntil(200_000);
    expect(stateHash(other.world)).toBe(stateHash(engine.world));
  });
});

it('given nodes that stop or die one by one, then guests keep quorum exactly as long as hosts of their version', () => {
  const outcomes = new Set<string>();
  for (let n = 0; n < sampleSize(30, 500); n += 1) {
    const dice = diceOf(`votes ${n}`);
    const [nodes, quorumModel] = [2 + dice.below(4), dice.pick(['NM', 'NDM'] as const)];
    const [os, guest] = dice.pick([
      ['2008R2', 'windows-2008-r2'],
      ['2012R2', 'windows-2012-r2'],
    ] as const);
    const hosts = createEngine(
      datacenter({
        nodes,
        vmsPerNode: 0,
        os,
        quorumModel,
      }),
    );
    const guests = lab({ nodes, vmsPerNode: 1, guests: { quorumModel }, vm: () => ({ guest }) });
    for (let left = Array.from({ length: nodes }, (_, i) => i + 1); left.length > 0;) {
      const [i, isClean] = [dice.pick(left), dice.roll() < 0.5];
      left = left.filter((it) => it !== i);
      if (isClean) hosts.order('shutDownHost', { host: `host:${i}` });
      else kill(hosts, `NODE${i}`);
      accepted(guests, isClean ? 'shutDownVm' : 'turnOffVm', { vm: `vm:${i}` });
      for (const engine of [hosts, guests]) engine.runUntil(engine.world.now + 600_000);
      const hasQuorum = hosts.world.clusters['cluster:1'].component !== null;
      expect(cluster(guests).application.kind === 'online', `votes ${n}, ${left.length} left`).toBe(
        hasQuorum,
      );
      if (left.length === 1 && nodes > 2) outcomes.add(`${os} ${hasQuorum}`);
    }
  }
  expect([...outcomes].sort()).toEqual(['2008R2 false', '2012R2 false', '2012R2 true']);
});

it.each(Object.keys(APPS) as AppKey[])(
  'given nodes with %s that boot, then the application is online only on a node that is available',
  (app) => {
    const engine = lab({ nodes: 2, vmsPerNode: 1, profile: 'calibrated', guests: {}, vm: () => ({ app }) });
    for (const name of ['turnOffVm', 'startVm'] as const) {
      for (const { vm } of cluster(engine).members) accepted(engine, name, { vm });
      engine.runUntil(engine.world.now + 5_000);
    }
    while (cluster(engine).outage) engine.runUntil(engine.nextAt()!);
    expect(isServing(engine.world.vms[cluster(engine).lastActive])).toBe(true);
  },
);

describe('what keeps a guest cluster going, switched off', () => {
  it.each([
    ['nobody hears what happens to its nodes', 'guests.memberFollows', /G-01/],
    ['what is due never comes', 'guests.fallsDue', /L-03/],
  ])('%s: is seen', (_, rule, seen) => {
    const engine = lab({}, { ...wiring, rules: { ...wiring.rules, [rule]: () => {} } });
    kill(engine, 'NODE1');
    engine.runUntil(20_000);
    expect(checkInvariants(engine.world).join()).toMatch(seen);
  });

  it('its disk is not watched: the application would continue without it', () => {
    const engine = lab({}, { ...wiring, rules: { ...wiring.rules, 'guests.disksFollow': () => {} } });
    accepted(engine, 'injectFault', { fault: { kind: 'lunLost', lun: 'lun:2' } });
    engine.runUntil(61_000);
    expect(cluster(engine).application.kind).toBe('online');
  });
});
