/** What is told before maintenance mode starts is what happens then. */
import { describe, expect, it } from 'vitest';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import type { DepartureChoice, MaintenanceChoice } from '../../../domain/hosts/maintenance.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { answer } from '../../answers/queries.ts';
import { datacenter, type Shape } from '../../testing/datacenters.ts';
import { accepted, eventsOf, hostNamed, inject } from '../../testing/run.ts';

/** VM01 to VM07 by turns on three nodes; VM07 belongs to NODE1 alone. */
const opened = (shape: Partial<Shape> = {}): Engine => {
  const scenario = datacenter({ nodes: 3, vmsPerNode: 3, os: '2008R2', jitter: false, ...shape });
  scenario.vms[6]!.highlyAvailable = false;
  return createEngine(scenario, { seed: 'evacuation' });
};

const forecast = (engine: Engine, machines: DepartureChoice) =>
  answer(engine, 'departures', { host: hostNamed(engine, 'NODE1'), machines })!.items;

const start = (engine: Engine, machines: MaintenanceChoice): void => {
  accepted(engine, 'startMaintenanceMode', { host: hostNamed(engine, 'NODE1'), machines });
  engine.runUntil(10 * 60_000);
};

describe('what becomes of the machines of a host in maintenance mode', () => {
  it('given a cluster of R2, when they migrate, then each is where and when predicted, and away for so long', () => {
    const engine = opened();
    const predicted = forecast(engine, 'migrate');
    expect(predicted.map(({ how, why }) => [how, why])).toEqual([
      ['live', null],
      ['live', null],
      ['save', null],
    ]);
    start(engine, 'migrate');
    const moved = eventsOf(engine, 'liveMigrationCompleted').map(({ ids, at }) => [ids.vm, ids.host, at]);
    const saved = eventsOf(engine, 'vmSaved').map(({ ids, at }) => [ids.vm, null, at]);
    expect([...moved, ...saved]).toEqual(predicted.map(({ vm, to, afterMs }) => [vm, to, afterMs]));
    const gaps = eventsOf(engine, 'livePaused').map(({ at }, i) => predicted[i]!.afterMs! - at);
    expect(gaps).toEqual(predicted.slice(0, 2).map(({ gapMs }) => gapMs));
  });

  it('given a node of 2008 that is evacuated, then each goes alone, where and when predicted', () => {
    const engine = opened({ os: '2008' });
    const predicted = forecast(engine, 'move');
    expect(predicted.map(({ how }) => how)).toEqual(['quick', 'quick']);
    accepted(engine, 'evacuateNode', { host: hostNamed(engine, 'NODE1') });
    engine.runUntil(10 * 60_000);
    const moved = eventsOf(engine, 'migrationCompleted').map(({ ids, at }) => [ids.vm, ids.host, at]);
    expect(moved).toEqual(predicted.map(({ vm, to, afterMs }) => [vm, to, afterMs]));
    expect(eventsOf(engine, 'nodeEvacuated')).toHaveLength(1);
  });

  it('given two that are to be kept apart, then they go to different nodes, as predicted', () => {
    const pair = (index: number) => (index === 0 || index === 3 ? ['Pair'] : []);
    const engine = opened({ os: '2008', vm: (index) => ({ antiAffinity: pair(index) }) });
    inject(engine, { kind: 'hostMemoryPressure', host: hostNamed(engine, 'NODE3'), megabytes: 16_000 });
    const predicted = forecast(engine, 'move').map(({ to }) => to);
    expect(predicted).toEqual([hostNamed(engine, 'NODE2'), hostNamed(engine, 'NODE3')]);
    accepted(engine, 'evacuateNode', { host: hostNamed(engine, 'NODE1') });
    engine.runUntil(10 * 60_000);
    expect(eventsOf(engine, 'migrationCompleted').map(({ ids }) => ids.host)).toEqual(predicted);
  });

  it('given room for one of two, when that one arrives as it is time to look, then the job fails once', () => {
    const engine = opened({ os: '2008', vm: () => ({ usedMB: 1_600 }) });
    for (const [name, megabytes] of Object.entries({ NODE2: 22_000, NODE3: 24_000 }))
      inject(engine, { kind: 'hostMemoryPressure', host: hostNamed(engine, name), megabytes });
    accepted(engine, 'evacuateNode', { host: hostNamed(engine, 'NODE1') });
    engine.runUntil(10 * 60_000);
    expect(eventsOf(engine, 'migrationCompleted')).toHaveLength(1);
    expect(eventsOf(engine, 'jobFailed')).toHaveLength(1);
  });

  it('given its host is shut down while a machine is on its way, then the job has failed once the host is off', () => {
    const engine = opened({ os: '2008' });
    const host = hostNamed(engine, 'NODE1');
    accepted(engine, 'evacuateNode', { host });
    engine.runUntil(1_000);
    accepted(engine, 'shutDownHost', { host });
    engine.runUntil(10 * 60_000);
    expect(eventsOf(engine, 'jobFailed').map(({ data }) => data!.what)).toEqual(['Evacuate node']);
    expect(engine.world.hosts[host]!.evacuation).toBeNull();
  });

  it('given that all are saved, then they are side by side, and each when predicted', () => {
    const engine = opened();
    const predicted = forecast(engine, 'save');
    start(engine, 'save');
    const saved = new Map(eventsOf(engine, 'vmSaved').map(({ ids, at }) => [ids.vm, at]));
    expect(predicted.map(({ vm, afterMs }) => [vm, afterMs])).toEqual(
      predicted.map(({ vm }) => [vm, saved.get(vm)]),
    );
    expect(saved.size).toBe(3);
  });

  it('given no other node with room, then all stay and the forecast says why; and so it happens', () => {
    const engine = opened();
    for (const name of ['NODE2', 'NODE3'])
      inject(engine, { kind: 'hostMemoryPressure', host: hostNamed(engine, name), megabytes: 24_000 });
    const predicted = forecast(engine, 'migrate');
    expect(predicted.map(({ why }) => why)).toEqual([
      'NODE2 does not have enough memory; NODE3 does not have enough memory',
      'NODE2 does not have enough memory; NODE3 does not have enough memory',
      'virtual machines are saved only if all others can be moved',
    ]);
    start(engine, 'migrate');
    expect(eventsOf(engine, 'maintenanceModeNotStarted')).toHaveLength(1);
    expect(eventsOf(engine, 'vmSaved')).toEqual([]);
  });

  it.each(['move', 'migrate'] as const)(
    'given an array that is off, then %s promises no machine a move',
    (machines) => {
      const engine = createEngine(productDatacenter('r2-shared-volumes'));
      inject(engine, { kind: 'arrayDown', array: 'array:1' });
      engine.runUntil(10_000);
      const { items } = answer(engine, 'departures', { host: hostNamed(engine, 'R2NODE02'), machines })!;
      expect(items.map(({ why, ms, gapMs }) => [why !== null, ms, gapMs])).toEqual(
        Array.from({ length: 4 }, () => [true, null, null]),
      );
    },
  );

  it('given a migration that is under way, then its machine leaves without a duration of its own', () => {
    const engine = opened({ os: '2008' });
    accepted(engine, 'quickMigrate', { vm: 'vm:1', to: hostNamed(engine, 'NODE2') });
    engine.runUntil(1_000);
    expect(forecast(engine, 'move')[0]).toMatchObject({ vm: 'vm:1', why: null, to: null, ms: null });
  });

  it('given a rolling update, then a target is awaited exactly if it is paused now', () => {
    const updatedUntil = (at: number) => {
      const engine = createEngine(datacenter({ nodes: 3, vmsPerNode: 3, os: '2008R2', jitter: false }));
      accepted(engine, 'updateCluster', { cluster: 'cluster:1', updates: 'next', afterward: 'spread' });
      engine.runUntil(at);
      return engine;
    };
    const again = updatedUntil(eventsOf(updatedUntil(60 * 60_000), 'nodeResumed')[0]!.at - 1_000);
    const [paused] = Object.values(again.world.nodes).filter((node) => node.paused);
    const { items } = answer(again, 'departures', { host: hostNamed(again, 'NODE3'), machines: 'move' })!;
    expect(items.map(({ to }) => to)).toContain(paused!.host);
    for (const { to, isTargetAwaited = false } of items) expect(isTargetAwaited).toBe(to === paused!.host);
  });

  it('given an id that is no host’s, then there is no answer', () => {
    expect(answer(opened(), 'departures', { host: 'host:99', machines: 'save' })).toBeNull();
  });
});
