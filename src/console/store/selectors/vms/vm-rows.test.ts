import { describe, expect, it } from 'vitest';
import { createEngine, allEntities } from '../../../../simulation/engine/engine.ts';
import { datacenter } from '../../../../simulation/engine/testing/datacenters.ts';
import { randomRun } from '../../../../simulation/engine/testing/random-run.ts';
import { randomScenario } from '../../../../simulation/engine/testing/random-scenario.ts';
import { accepted, hostNamed, kill, vmNamed } from '../../../../simulation/engine/testing/run.ts';
import type { Frame, PlaybackState } from '../../../../simulation/protocol/frames.ts';
import { LIVE } from '../../../../simulation/protocol/frames.ts';
import { clusterHealth } from '../clusters/cluster-health.ts';
import { applyFrame, createDatacenterStore } from '../../datacenter-store.ts';
import { hostRows } from '../hosts/host-rows.ts';
import { lunRows } from '../storage/lun-rows.ts';
import { vmRows } from './vm-rows.ts';

const TRANSPORT: PlaybackState = { mode: 'playing', speed: 20, reached: 20 };

const opened = (engine = createEngine(datacenter({ nodes: 3, vmsPerNode: 2 }))) => {
  const { world } = engine;
  const store = createDatacenterStore();
  const other = createDatacenterStore();
  const datacenterOf = { ...world.datacenter, seed: 's', timing: world.timing, run: 1 };
  let seq = 0;
  const frame = (more: Partial<Frame>): Frame =>
    structuredClone({
      ...LIVE,
      seq,
      full: false,
      at: world.now,
      transport: TRANSPORT,
      changed: {},
      removed: {},
      events: [],
      datacenter: null,
      ...more,
    });
  const full = () => frame({ full: true, changed: allEntities(world), datacenter: datacenterOf });
  const show = (more: Partial<Frame> = {}) => {
    seq += 1;
    applyFrame(store, frame({ ...engine.takeChanges(), ...more }));
    return vmRows(store);
  };
  const neighbors = (of: typeof store) => ({
    hosts: hostRows(of),
    clusters: clusterHealth(of),
    luns: lunRows(of),
  });
  engine.takeChanges();
  applyFrame(store, full());
  return {
    engine,
    show,
    rows: () => vmRows(store),
    /** The rows as a window makes them that opens at this instant. */
    fresh: () => {
      applyFrame(other, full());
      return vmRows(other);
    },
    /** What is said of hosts, clusters and LUNs: here, and in that window. */
    neighbors: () => [neighbors(store), neighbors(other)],
  };
};

describe('rows of virtual machines', () => {
  it('given a failover and actions, frame by frame, then they are what a window that opens then shows', () => {
    const { engine, show, fresh, neighbors } = opened();
    accepted(engine, 'quickMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE3') });
    accepted(engine, 'pauseVm', { vm: vmNamed(engine, 'VM04') });
    for (let at = 500; at <= 120_000; at += 500) {
      engine.runUntil(at);
      if (at === 5_000) kill(engine, 'NODE2');
      expect(show()).toEqual(fresh());
      const [here, there] = neighbors();
      expect(here).toEqual(there);
    }
  });

  it('given random runs, frame by frame, then they are what a window that opens then shows', () => {
    const seen = new Set<string>();
    for (const seed of ['birch', 'beech', 'larch', 'alder', 'rowan']) {
      const { engine, show, fresh, neighbors } = opened(createEngine(randomScenario(seed), { seed }));
      for (const { at, name, args } of randomRun(seed).journal) {
        engine.runUntil(at);
        engine.order(name, args as never);
        const rows = show();
        expect(rows).toEqual(fresh());
        const [here, there] = neighbors();
        expect(here).toEqual(there);
        for (const { status, app, jobStatus } of rows) seen.add(status).add(app).add(jobStatus);
      }
    }
    expect(seen.size).toBeGreaterThan(10);
  });

  it('given a frame that changes one machine, then the rows of the others are the same objects', () => {
    const { engine, show, rows } = opened();
    const before = rows();
    accepted(engine, 'pauseVm', { vm: vmNamed(engine, 'VM03') });
    const after = show();
    expect(after.map((row, i) => row === before[i])).toEqual([true, true, false, true, true, true]);
  });

  it('given time that passes without a change, then it is the same array', () => {
    const { engine, show, rows } = opened();
    const before = rows();
    engine.runUntil(60_000);
    expect(show()).toBe(before);
  });

  it('given a cold boot, when the machine is migrated afterward, then the mark is gone', () => {
    const { engine, show } = opened();
    const vm = vmNamed(engine, 'VM02');
    kill(engine, 'NODE2');
    engine.runUntil(200_000);
    expect(show()[1].mark).toBe('cold boot, memory lost');
    accepted(engine, 'quickMigrate', {
      vm,
      to: engine.world.vms[vm].lastHost === 'host:1' ? 'host:3' : 'host:1',
    });
    engine.runUntil(300_000);
    expect(show()[1].mark).toBe('');
  });

  it('given an instant before the last one, then a mark that was gone is shown again', () => {
    const { engine, show } = opened();
    kill(engine, 'NODE2');
    engine.runUntil(900_000);
    const mark = (at?: number) => show(at === undefined ? {} : { at })[1]?.mark;
    expect(mark()).toBe('');
    expect(mark(120_000)).toBe('cold boot, memory lost');
  });
});

it.each(['turnOffVm', 'saveVm'] as const)(
  'given a machine after %s, then its row still names its host',
  (action) => {
    const lab = opened();
    const vm = vmNamed(lab.engine, 'VM03');
    const { name } = lab.engine.world.hosts[lab.engine.world.vms[vm].lastHost];
    accepted(lab.engine, action, { vm });
    lab.engine.runUntil(300_000);
    expect(lab.show().find(({ id }) => id === vm)).toMatchObject({ host: null, hostName: name });
  },
);
