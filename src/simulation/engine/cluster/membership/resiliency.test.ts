/** Isolation, quarantine and lost storage over histories that are too long for a trace. */
import { describe, expect, it } from 'vitest';
import { problemsOf } from '../../../domain/diagnosis/problems.ts';
import type { Fault } from '../../../domain/faults.ts';
import type { ScenarioCluster, ScenarioVm } from '../../../domain/scenario.ts';
import { HOUR, MINUTE, SECOND } from '../../../domain/units.ts';
import { vmStatus } from '../../../domain/machines/vm-status.ts';
import { shownState } from './component.ts';
import { diagnose } from '../../answers/diagnosis/diagnose.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { networkPath } from '../../hardware/links.ts';
import { checkInvariants } from '../../invariants.ts';
import { allEvents } from '../../kernel/history.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { accepted, eventsOf, firstAt, inject } from '../../testing/run.ts';

type Setup = { nodes?: number; cluster?: Partial<ScenarioCluster>; vm?: Partial<ScenarioVm> };

/** Windows Server 2016, with a virtual machine on each node and all of them on one shared volume. */
const open = ({ nodes = 3, cluster, vm }: Setup = {}): Engine => {
  const plain = datacenter({ nodes, vmsPerNode: 1, quorumModel: 'NM' });
  const heartbeat = { delayMs: 1_000, threshold: 10 };
  return createEngine({
    ...plain,
    arrays: [{ ...plain.arrays[0], luns: [{ name: 'CSV1', sizeMB: 1_048_576, letter: null, kind: 'csv' }] }],
    clusters: plain.clusters.map((one) => ({ ...one, os: '2016', heartbeat, ...cluster })),
    vms: plain.vms.map((one) => ({ ...one, luns: ['CSV1'], ...vm })),
  });
};

const interrupt = (engine: Engine, fault: Fault, at: number, ms = MINUTE): void => {
  engine.runUntil(at);
  const id = inject(engine, fault);
  engine.runUntil(at + ms);
  accepted(engine, 'healFault', { fault: id });
  expect(checkInvariants(engine.world)).toEqual([]);
};

const cutOff = (node: number): Fault => ({ kind: 'partition', host: `host:${node}` });
const DEAD: Fault = { kind: 'nodePowerLoss', host: 'host:3' };
const ARRAY: Fault = { kind: 'arrayDown', array: 'array:1' };
const statusOf = ({ world }: Engine) => vmStatus(world.vms['vm:3'].phase);
const problemOf = ({ world }: Engine) => {
  const [{ reason, next }] = problemsOf(diagnose(world), { nameOf: String, now: world.now, clock: String });
  return `${reason} ${next}`.trim();
};

describe('isolation', () => {
  it.each([
    [undefined, 251],
    [0, 11],
    [10, 21],
  ])(
    'given a period of %s, when a host loses power, then the failover begins after %i s',
    (period, seconds) => {
      const engine = open({ cluster: { resiliencyPeriodSeconds: period } });
      inject(engine, DEAD);
      engine.runUntil(5 * MINUTE);
      expect(firstAt(engine, 'groupTakenOver')).toBe(seconds * SECOND);
    },
  );

  it('given a dead node, when it is isolated, then it is logged once, and nothing happens for 240 s', () => {
    const engine = open();
    inject(engine, DEAD);
    engine.runUntil(250 * SECOND);
    expect([eventsOf(engine, 'nodeIsolated').length, eventsOf(engine, 'machinesUnmonitored').length]).toEqual(
      [1, 1],
    );
    expect(allEvents(engine.world.history).filter(({ at }) => at > 12 * SECOND)).toEqual([]);
    expect(problemOf(engine)).toMatch(
      /Unmonitored: the cluster is waiting for host:3.* The failover begins in 1.s\./,
    );
    expect(engine.order('startVm', { vm: 'vm:3' })).toMatchObject({ because: 'operation-pending' });
  });

  it('given an isolated node, when it is evicted, then its virtual machine fails over at once', () => {
    const engine = open();
    inject(engine, cutOff(3));
    engine.runUntil(MINUTE);
    accepted(engine, 'evictNode', { host: 'host:3' });
    expect([firstAt(engine, 'groupTakenOver'), checkInvariants(engine.world)]).toEqual([MINUTE, []]);
  });

  it('given 2012 R2, when a period is set, then that is refused', () => {
    const args = { cluster: 'cluster:1', resiliencyPeriodSeconds: 10 } as const;
    expect(open({ cluster: { os: '2012R2' } }).order('configureHeartbeat', args)).toMatchObject({
      ok: false,
      field: 'resiliencyPeriodSeconds',
    });
  });
});

describe('quarantine', () => {
  it('given three interruptions in 50 min, when the node is back, then it hands over and stays out for 7,200 s', () => {
    const engine = open();
    for (const minute of [0, 25, 49]) interrupt(engine, cutOff(3), minute * MINUTE);
    const [{ at, data }, ...more] = eventsOf(engine, 'nodeQuarantined');
    expect([data!.time, more]).toEqual(['10:49:11', []]);
    engine.runUntil(at + 2 * HOUR - 1);
    expect([shownState(engine.world, 'node:3'), engine.world.hosts['host:3'].vms]).toEqual([
      'Quarantined',
      [],
    ]);
    engine.runUntil(at + 2 * HOUR + 5 * SECOND);
    expect([shownState(engine.world, 'node:3'), eventsOf(engine, 'vmDied')]).toEqual(['Up', []]);
  });

  it('given three interruptions in 70 min, when no hour has all of them, then the node is not quarantined', () => {
    const engine = open();
    for (const minute of [0, 35, 69]) interrupt(engine, cutOff(3), minute * MINUTE);
    expect([eventsOf(engine, 'nodeIsolated').length, eventsOf(engine, 'nodeQuarantined')]).toEqual([3, []]);
  });

  it('given eight nodes, when three are unstable, then two are quarantined', () => {
    const engine = open({ nodes: 8 });
    for (let i = 0; i < 9; i += 1) interrupt(engine, cutOff(6 + (i % 3)), i * 4 * MINUTE);
    expect(eventsOf(engine, 'nodeQuarantined').map(({ ids }) => ids.node)).toEqual(['node:6', 'node:7']);
  });
});

describe('lost storage', () => {
  it.each([
    [undefined, 30],
    [1, 1],
  ])(
    'given a timeout of %s, when the array stays off, then a paused machine is off after %i min',
    (set, minutes) => {
      const engine = open({ vm: { criticalErrorMinutes: set } });
      inject(engine, ARRAY);
      while (statusOf(engine) === 'Running') engine.step();
      const end = engine.world.now + minutes * MINUTE;
      engine.runUntil(end - 1);
      expect(problemOf(engine)).toMatch(/Paused-Critical\. If storage is online again within 1.s/);
      expect(engine.order('resumeVm', { vm: 'vm:3' }).ok).toBe(false);
      engine.runUntil(end);
      expect(statusOf(engine)).toBe('Stopped');
    },
  );

  it('given a machine that an administrator paused, when its storage goes and returns, then it stays paused', () => {
    const engine = open();
    accepted(engine, 'pauseVm', { vm: 'vm:3' });
    interrupt(engine, ARRAY, 0, 5 * MINUTE);
    engine.runUntil(HOUR);
    expect(statusOf(engine)).toBe('Paused');
  });

  it.each([
    ['2016', 'Paused-Critical'],
    ['2012R2', 'Stopped'],
  ] as const)(
    'given %s, when a node loses its paths and then its networks, then its machine is %s',
    (os, status) => {
      const engine = open({ cluster: { os } });
      inject(engine, { kind: 'hostStorageLoss', host: 'host:3' });
      engine.runUntil(5 * MINUTE);
      expect(engine.world.luns['lun:1'].access.map(({ how }) => how)).toEqual([
        'direct',
        'direct',
        'redirected',
      ]);
      interrupt(engine, cutOff(3), 5 * MINUTE, 12 * SECOND);
      expect(statusOf(engine)).toBe(status);
    },
  );
});

it('given a node without paths, when its virtual machine writes, then that traffic crosses the cluster network', () => {
  const linksOfSave = (isRedirected: boolean) => {
    const engine = open();
    if (isRedirected) inject(engine, { kind: 'hostStorageLoss', host: 'host:3' });
    engine.runUntil(3 * MINUTE);
    expect(statusOf(engine)).toBe('Running');
    accepted(engine, 'saveVm', { vm: 'vm:3' });
    engine.runUntil(3 * MINUTE + 3 * SECOND);
    const { flows, luns } = engine.world;
    const { network } = luns['lun:1'].access.find(({ host }) => host === 'host:3')!;
    const between = networkPath('host:3', luns['lun:1'].mountedOn!, network);
    return Object.values(flows).map(({ links }) => between.every((link) => links.includes(link)));
  };
  expect([linksOfSave(false), linksOfSave(true)]).toEqual([[false], [true]]);
});
