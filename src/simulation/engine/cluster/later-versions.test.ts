/** What must hold in every cluster of a later version, each tried on seeded random clusters and faults. */
import { describe, expect, it } from 'vitest';
import { OS_KEYS } from '../../domain/versions/cluster-os.ts';
import type { Fault } from '../../domain/faults.ts';
import { isServing } from '../../domain/machines/vm-status.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { HOUR, MINUTE, SECOND } from '../../domain/units.ts';
import { can, defaultThresholds, type Capability } from '../../domain/versions/versions.ts';
import { checkedCounter } from '../../../testing/checked-cases.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { createEngine, type Engine } from '../engine.ts';
import { checkInvariants } from '../invariants.ts';
import { eventsSince } from '../kernel/history.ts';
import { datacenter, type Shape } from '../testing/datacenters.ts';
import { diceOf, type Dice } from '../testing/dice.ts';
import { accepted, inject } from '../testing/run.ts';

const seeds = (name: string): string[] =>
  Array.from({ length: sampleSize(25, 600) }, (_, i) => `${name}-${i}`);

/** Two to six nodes with the default heartbeats of their version. Most virtual machines are on one of three shared volumes. */
const randomCluster = (dice: Dice, capability: Capability, shape: Partial<Shape> = {}): Scenario => {
  const os = dice.pick(OS_KEYS.filter((it) => can(it, capability)));
  const nodes = 2 + dice.below(5);
  const scenario = datacenter({
    os,
    nodes,
    vmsPerNode: 1 + dice.below(2),
    quorumModel: dice.pick(nodes === 2 ? ['NDM', 'NFSM'] : ['NDM', 'NFSM', 'NM']),
    jitter: dice.roll() < 0.5,
    randomizeOwners: true,
    seed: String(dice.below(1_000)),
    vm: () => (dice.roll() < 0.8 ? { luns: [`CSV${dice.below(3)}`] } : {}),
    ...shape,
  });
  scenario.clusters[0].heartbeat.threshold = defaultThresholds(os, true).sameSubnet;
  for (const i of [0, 1, 2])
    if (scenario.vms.some(({ luns }) => luns[0] === `CSV${i}`))
      scenario.arrays[0].luns.push({ name: `CSV${i}`, sizeMB: 1_048_576, letter: null, kind: 'csv' });
  return scenario;
};

const runFor = (engine: Engine, ms: number): void => {
  engine.runUntil(engine.world.now + ms);
  expect(checkInvariants(engine.world)).toEqual([]);
};

const hostsIn = ({ world }: Engine) => Object.values(world.hosts).map(({ id }) => id);
const clusterIn = ({ world }: Engine) => world.clusters['cluster:1'];

const witnessFaults = (engine: Engine): Fault[] => {
  const { id, quorumModel } = clusterIn(engine);
  if (quorumModel === 'NFSM') return [{ kind: 'witnessShareDown', cluster: id }];
  const disk = Object.values(engine.world.luns).find(({ witness }) => witness);
  return disk ? [{ kind: 'lunLost', lun: disk.id }] : [];
};

const shuffled = <T>(all: readonly T[], dice: Dice): T[] =>
  all
    .map((one) => ({ one, key: dice.roll() }))
    .sort((a, b) => a.key - b.key)
    .map(({ one }) => one);

const anyFault = (engine: Engine, dice: Dice): Fault => {
  const host = dice.pick(hostsIn(engine));
  const kinds = [
    'nodePowerLoss',
    'partition',
    'hostStorageLoss',
    'blueScreen',
    'clusterServiceKill',
  ] as const;
  return dice.pick([...kinds.map((kind) => ({ kind, host })), ...witnessFaults(engine)]);
};

/** Up to three faults come, and go unless they are to last. The cluster has `restMs` to settle after each. */
const livePast = (engine: Engine, dice: Dice, { restMs = 2 * HOUR, lasting = 0 } = {}): void => {
  for (let left = dice.below(4); left > 0; left -= 1) {
    const reply = engine.order('injectFault', { fault: anyFault(engine, dice) });
    runFor(engine, dice.pick([15 * SECOND, 2 * MINUTE, 10 * MINUTE]));
    if (reply.ok && reply.value.fault && dice.roll() >= lasting)
      engine.order('healFault', { fault: reply.value.fault });
    runFor(engine, restMs + dice.below(MINUTE));
  }
};

describe('a drain', () => {
  it.each(seeds('drain'))('given %s, then the node owns nothing, and its loss interrupts nothing', (seed) => {
    const dice = diceOf(seed);
    const scenario = randomCluster(dice, 'drain');
    for (const vm of scenario.vms) vm.state = dice.pick(['running', 'running', 'running', 'off', 'saved']);
    const engine = createEngine(scenario);
    const { world } = engine;
    livePast(engine, dice);
    const host = dice.pick(hostsIn(engine));
    const { job } = accepted(engine, 'evacuateNode', { host });
    while (world.jobs[job].state === 'running') engine.runUntil(engine.nextAt()!);
    expect(world.jobs[job].state).toBe('completed');
    expect(Object.values(world.groups).filter(({ owner }) => owner === world.hosts[host].node)).toEqual([]);

    const [from, serving] = [world.nextFact, Object.values(world.vms).filter(isServing)];
    const outages = () => serving.map(({ outage, pastOutages }) => [outage, pastOutages.at(0)?.from]);
    const before = outages();
    inject(engine, { kind: 'nodePowerLoss', host });
    runFor(engine, 10 * MINUTE);
    expect(outages()).toEqual(before);
    const eventNames = eventsSince(world.history, from).map(({ kind }) => kind);
    expect(eventNames.filter((kind) => /^(volume|lunFrozen|group)/.test(kind))).toEqual([]);
  });
});

describe('faults of the same instant', () => {
  it.each(seeds('votes'))('given %s, then the votes are the same in any order and at any time', (seed) => {
    const dice = diceOf(seed);
    const scenario = randomCluster(dice, 'dynamicQuorum');
    const first = createEngine(scenario);
    const hosts = shuffled(hostsIn(first), dice).slice(
      0,
      1 + dice.below(Math.ceil(scenario.hosts.length / 2)),
    );
    const faults = [
      ...(dice.roll() < 0.8 ? witnessFaults(first) : []),
      ...hosts.map((host): Fault => ({ kind: 'nodePowerLoss', host })),
    ];
    const outcome = (order: readonly Fault[], at: number) => {
      const engine = createEngine(scenario);
      engine.runUntil(at);
      for (const fault of order) inject(engine, fault);
      runFor(engine, 10 * MINUTE);
      const { component, votes } = clusterIn(engine);
      return { isUp: component !== null, voters: votes!.voters, witnessVotes: votes!.witnessVotes };
    };
    // The health checks of the witness fall on full minutes.
    const expected = outcome(faults, MINUTE);
    for (const at of [MINUTE, 61 * SECOND, MINUTE + dice.below(HOUR)])
      for (const order of [faults.toReversed(), shuffled(faults, dice)])
        expect(outcome(order, at)).toEqual(expected);
  });
});

describe('an isolation that is shorter than the resiliency period', () => {
  const countIsolations = checkedCounter('isolations in which quorum was kept', {
    tests: seeds('isolation').length,
    min: 22,
  });

  it.each(seeds('isolation'))(
    'given %s, then no machine on a shared volume loses its memory while quorum is kept',
    (seed) => {
      const dice = diceOf(seed);
      const engine = createEngine(
        randomCluster(dice, 'isolation', { vm: () => ({ luns: [`CSV${dice.below(3)}`] }) }),
      );
      const { world } = engine;
      livePast(engine, dice, { restMs: dice.pick([10 * MINUTE, 2 * HOUR]), lasting: 0.3 });
      const [since, from, vms] = [world.now, world.nextFact, Object.values(world.vms).filter(isServing)];
      const hosts = shuffled(hostsIn(engine), dice).slice(0, 2);
      const [host] = hosts;
      const reply = engine.order('injectFault', {
        fault: dice.pick<Fault>([
          { kind: 'partition', host },
          { kind: 'split', hosts },
          { kind: 'clusterServiceKill', host },
        ]),
      });
      runFor(engine, SECOND + dice.below(200 * SECOND));
      if (reply.ok && reply.value.fault) accepted(engine, 'healFault', { fault: reply.value.fault });
      runFor(engine, 20 * MINUTE);
      const keptQuorum = eventsSince(world.history, from).every(({ kind }) => kind !== 'clusterDown');
      countIsolations(Number(keptQuorum && reply.ok && vms.length > 0));
      if (!keptQuorum) return;
      const restarted = vms.filter(({ outage, pastOutages }) =>
        [outage, ...pastOutages].some((it) => it && it.from >= since && it.memory),
      );
      expect(restarted.map(({ name }) => name)).toEqual([]);
    },
  );
});
