import { describe, expect, it } from 'vitest';
import { windowsEventIdsText, type SimEventName } from '../../../domain/events.ts';
import type { ScenarioVm } from '../../../domain/scenario.ts';
import { HOUR, MINUTE } from '../../../domain/units.ts';
import { diagnose } from '../../answers/diagnosis/diagnose.ts';
import type { Engine } from '../../engine.ts';
import { roleCluster } from '../../testing/role-clusters.ts';
import { accepted, eventsOf, firstAt, kill } from '../../testing/run.ts';

const timeOf = (engine: Engine, kind: SimEventName, number: number): number =>
  eventsOf(engine, kind).find(({ ids }) => ids.vm === `vm:${number}`)!.at;

const blockers = ({ world }: Engine) => diagnose(world).machines.map(({ blocker }) => blocker);

it('given three machines of each priority, when their host fails, then none starts before all higher ones have', () => {
  const priorities = ['low', 'medium', 'high'] as const;
  const vm = (i: number) => ({ on: 'NODE3', priority: priorities[i % 3] });
  const { engine, runFor } = roleCluster({ nodes: 3, vmsPerNode: 3, vm });
  kill(engine, 'NODE3');
  runFor(10 * MINUTE);
  const times = (kind: SimEventName, first: number) => [0, 3, 6].map((i) => timeOf(engine, kind, first + i));
  expect(Math.min(...times('vmStarting', 2))).toBeGreaterThanOrEqual(Math.max(...times('vmStarted', 3)));
  expect(Math.min(...times('vmStarting', 1))).toBeGreaterThanOrEqual(Math.max(...times('vmStarted', 2)));
});

describe('preemption', () => {
  const afterLoss = (first: Partial<ScenarioVm>, second: Partial<ScenarioVm>) => {
    const shape = { nodes: 2, vmsPerNode: 1, ramMB: 8_192, hostRamMB: 16_384 };
    const cluster = roleCluster({ ...shape, vm: (i) => [first, second][i] });
    const fault = kill(cluster.engine, 'NODE2');
    cluster.runFor(15 * MINUTE);
    return {
      ...cluster,
      fault,
      phases: () => Object.values(cluster.world.vms).map(({ phase }) => phase.kind),
    };
  };

  it('given room for one of two, then Low is saved with one event 1251, and resumes when a node returns', () => {
    const { engine, runFor, fault, phases } = afterLoss({ priority: 'low' }, { priority: 'high' });
    expect(phases()).toEqual(['saved', 'running']);
    const preemptions = eventsOf(engine, 'groupPreempted');
    expect(
      preemptions.map((event) => [
        windowsEventIdsText(event),
        engine.world.groups[event.ids.group!].name,
        event.data,
      ]),
    ).toEqual([['1251', 'VM01', { by: 'VM02' }]]);
    expect(blockers(engine)).toEqual([{ kind: 'parked', why: 'preempted', by: 'VM02' }]);
    accepted(engine, 'healFault', fault);
    runFor(15 * MINUTE);
    expect(phases()).toEqual(['running', 'running']);
  });

  it('given equal priorities, then what runs keeps running', () => {
    expect(afterLoss({ priority: 'high' }, { priority: 'high' }).phases()).toEqual(['running', 'off']);
  });
});

it.each([
  ['starting', 'vmStarting'],
  ['online', 'vmStarted'],
] as const)('given a set that is ready when %s, then its dependent starts 20 s later', (readyWhen, kind) => {
  const roles = [
    { needsSets: ['Databases'], priority: 'high' as const },
    { inSet: 'Databases', readyWhen },
  ];
  const { engine, runFor } = roleCluster({
    nodes: 2,
    vmsPerNode: 1,
    vm: (i) => ({ on: 'NODE2', ...roles[i] }),
  });
  kill(engine, 'NODE2');
  runFor(10 * MINUTE);
  expect(timeOf(engine, 'vmStarting', 1)).toBe(timeOf(engine, kind, 2) + 20_000);
  expect(timeOf(engine, 'vmStarting', 1)).toBeLessThan(timeOf(engine, 'guestBooted', 2));
});

describe('load balancing', () => {
  /** Each host has 100 GB, of which the parent partition takes 2. The first has five machines, the others one of 48 GB. */
  const loaded = (percent: number) =>
    roleCluster({
      nodes: 4,
      vmsPerNode: 2,
      hostRamMB: 102_400,
      vm: (i) =>
        i < 5
          ? { on: 'NODE1', ramMB: Math.round(((percent - 2.7) * 1_024) / 5) }
          : { on: `NODE${i - 3}`, ramMB: 48_640 },
    });

  it.each([
    [85, 1],
    [79, 0],
  ])(
    'given a node at %i percent of its memory and three at 50, then %i machines leave it at the half hour',
    (percent, count) => {
      const { engine, runFor } = loaded(percent);
      runFor(2 * HOUR);
      expect(eventsOf(engine, 'liveMigrationStarted').map(({ at }) => at)).toEqual(
        Array(count).fill(30 * MINUTE),
      );
      expect(engine.nextAt()).toBeNull();
    },
  );

  it.each([
    ['always', true],
    ['onJoin', true],
    ['off', false],
  ] as const)(
    'given the mode %s, when a node joins empty, then it is balanced at once: %s',
    (balancing, moves) => {
      const { engine, runFor } = roleCluster({ nodes: 2, vmsPerNode: 3, hostRamMB: 16_384 }, { balancing });
      const fault = kill(engine, 'NODE2');
      runFor(10 * MINUTE);
      accepted(engine, 'healFault', fault);
      runFor(2 * HOUR);
      expect(eventsOf(engine, 'nodeBalanced').map(({ at }) => at)).toEqual(
        moves ? [firstAt(engine, 'nodeJoined')] : [],
      );
    },
  );
});

it.each([
  ['a class', { antiAffinity: ['DCs'] }, false, []],
  ['an enforced class', { antiAffinity: ['DCs'] }, true, ['antiAffinity']],
  ['a soft rule', { affinityRule: { name: 'DCs', type: 'differentNode', hard: false } }, false, []],
  [
    'a hard rule',
    { affinityRule: { name: 'DCs', type: 'differentFaultDomain', hard: true } },
    false,
    ['affinityRule'],
  ],
] as [string, Partial<ScenarioVm>, boolean, string[]][])(
  'given two machines kept apart by %s, when one of two nodes fails, then only a hard one keeps the second Offline',
  (_, vm, hardAntiAffinity, whys) => {
    const { engine, world, runFor } = roleCluster(
      { nodes: 2, vmsPerNode: 1, vm: () => vm },
      { hardAntiAffinity },
    );
    const fault = kill(engine, 'NODE2');
    runFor(15 * MINUTE);
    expect(blockers(engine)).toEqual(whys.map((why) => ({ kind: 'parked', why, by: 'VM01' })));
    accepted(engine, 'healFault', fault);
    runFor(15 * MINUTE);
    expect(world.vms['vm:2'].phase).toMatchObject({
      kind: 'running',
      on: whys.length > 0 ? 'host:2' : 'host:1',
    });
  },
);
