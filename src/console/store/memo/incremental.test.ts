import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createEngine, allEntities, type Engine } from '../../../simulation/engine/engine.ts';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { randomRun } from '../../../simulation/engine/testing/random-run.ts';
import { randomScenario } from '../../../simulation/engine/testing/random-scenario.ts';
import { accepted, hostNamed, kill, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import type { Frame } from '../../../simulation/protocol/frames.ts';
import { clusterHealth } from '../selectors/clusters/cluster-health.ts';
import { countedClusters } from '../selectors/clusters/counted-clusters.ts';
import { applyFrames, createDatacenterStore, type DatacenterStore } from '../datacenter-store.ts';
import { hostRows, hostRowsIn } from '../selectors/hosts/host-rows.ts';
import { lunRows } from '../selectors/storage/lun-rows.ts';
import { recordsWhere } from './records-where.ts';
import { rowsWhere } from './rows-where.ts';
import { stableValue } from './stable-rows.ts';
import { frame } from '../testing/frame.ts';
import { vmRows } from '../selectors/vms/vm-rows.ts';

const notRunning = recordsWhere('vms', ({ phase }) => phase.kind !== 'running');
const runningJobs = recordsWhere('jobs', ({ state }) => state === 'running');

const derived = (store: DatacenterStore) => ({
  vms: vmRows(store),
  hosts: hostRows(store),
  luns: lunRows(store),
  clusters: countedClusters(store),
  notRunning: notRunning(store.getState()),
  jobs: runningJobs(store.getState()),
});

/** A window that opens at this instant. */
const storeOf = ({ world }: Engine): DatacenterStore => {
  const store = createDatacenterStore();
  applyFrames(store, [frame(0, { full: true, at: world.now, changed: structuredClone(allEntities(world)) })]);
  return store;
};

const framesOf = (engine: Engine): (() => Frame) => {
  let seq = 0;
  engine.takeChanges();
  return () => frame(++seq, { at: engine.world.now, ...structuredClone(engine.takeChanges()) });
};

/** Counts the records that are looked up or passed in the tables that grow with the datacenter. */
const countReads = (store: DatacenterStore): (() => number) => {
  const { vms, hosts, nodes, luns, groups, resources } = store.getState().tables;
  let reads = 0;
  for (const table of [vms, hosts, nodes, luns, groups, resources] as Map<string, unknown>[])
    for (const method of ['get', 'values', 'keys', 'entries', 'forEach', Symbol.iterator] as const) {
      const plain = table[method] as (...args: unknown[]) => unknown;
      const value = (...args: unknown[]) => {
        reads += method === 'get' ? 1 : table.size;
        return plain.apply(table, args);
      };
      Object.defineProperty(table, method, { value });
    }
  return () => reads;
};

/** Follows one quick migration in frames of two seconds. */
const migrationAmong = (nodes: number, vmsPerNode: number) => {
  const engine = createEngine(datacenter({ nodes, vmsPerNode }));
  const [store, next] = [storeOf(engine), framesOf(engine)];
  derived(store);
  const reads = countReads(store);
  const inTree = new Set<unknown>([clusterHealth(store), hostRows(store)]);
  const { id: vm } = vmRows(store)[0];
  accepted(engine, 'quickMigrate', { vm, to: hostNamed(engine, 'NODE2') });
  for (let at = 2_000; at <= 120_000; at += 2_000) {
    engine.runUntil(at);
    applyFrames(store, [next()]);
    derived(store);
    inTree.add(clusterHealth(store)).add(hostRows(store));
  }
  expect(vmRows(store)[0]).toMatchObject({ hostName: 'NODE2', serving: true });
  return { reads: reads(), arrays: inTree.size };
};

describe('what is kept up frame by frame', () => {
  it('given random runs, with frames that come together or that nobody looks at, then it is what a new window derives', async () => {
    const [alwaysLooks] = await fc.sample(
      fc.iterator(fc.constant('look' as const), { minLength: Infinity }),
      { numRuns: 1 },
    );
    const turns = fc.iterator(fc.constantFrom('look', 'look', 'look', 'hold', 'miss'), {
      minLength: Infinity,
    });
    await fc.assert(
      fc.property(fc.stringMatching(/^[a-z0-9]{1,8}$/), turns, (seed, turn) => {
        const engine = createEngine(randomScenario(seed), { seed });
        const [store, next] = [storeOf(engine), framesOf(engine)];
        const held: Frame[] = [];
        for (const { at, name, args } of randomRun(seed).journal)
          for (const isOrder of [false, true]) {
            engine.runUntil(isOrder ? at : Math.min(at, engine.world.now + 7_000));
            if (isOrder) engine.order(name, args as never);
            const { value } = turn.next();
            held.push(next());
            if (value !== 'hold') applyFrames(store, held.splice(0));
            if (value !== 'look') continue;
            expect(derived(store)).toEqual(derived(storeOf(engine)));
          }
      }),
      // In the example, a host fails again under machines that had stayed off since its first failure.
      {
        numRuns: sampleSize(3, 200),
        examples: [['m', alwaysLooks]],
      },
    );
  });

  it('given one migration, then its frames read as many records in a large datacenter as in a small one', () => {
    expect(migrationAmong(16, 6).reads).toBe(migrationAmong(2, 2).reads);
  });

  it('given one migration, then hosts and clusters, which the tree shows, stay the same two arrays', () => {
    expect(migrationAmong(2, 2).arrays).toBe(2);
  });

  it('given more jobs than are kept, then the job of each row is that of a new window', () => {
    const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 2 }));
    const [store, next] = [storeOf(engine), framesOf(engine)];
    for (let job = 0; job < 260; job += 1) {
      accepted(engine, job % 2 ? 'resumeVm' : 'pauseVm', { vm: vmNamed(engine, job < 2 ? 'VM01' : 'VM02') });
      engine.runUntil(engine.world.now + 10_000);
      applyFrames(store, [next()]);
      expect(vmRows(store)).toEqual(vmRows(storeOf(engine)));
    }
    expect(vmRows(store).map(({ jobStatus }) => jobStatus)).toEqual(['', 'Completed', '', '']);
  });

  it('given a value that is derived from host rows, then it is made again only when they are different', () => {
    const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 2 }));
    const [store, next] = [storeOf(engine), framesOf(engine)];
    const made: string[] = [];
    const power = stableValue((state) => made.push(hostRowsIn(state)[1].power));
    power(store);
    accepted(engine, 'pauseVm', { vm: vmNamed(engine, 'VM02') });
    applyFrames(store, [next()]);
    power(store);
    kill(engine, 'NODE2');
    applyFrames(store, [next()]);
    power(store);
    expect(made).toEqual(['on', 'off']);
  });

  it('given a machine that stops and starts, then it is among the records that pass only meanwhile', () => {
    const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 2 }));
    const [store, next] = [storeOf(engine), framesOf(engine)];
    const after = (order: 'pauseVm' | 'resumeVm') => {
      notRunning(store.getState());
      accepted(engine, order, { vm: vmNamed(engine, 'VM03') });
      engine.runUntil(engine.world.now + 10_000);
      applyFrames(store, [next()]);
      return notRunning(store.getState()).map(({ name }) => name);
    };
    expect([after('pauseVm'), after('resumeVm')]).toEqual([['VM03'], []]);
  });
});

describe('a filter that is kept', () => {
  const isEven = (row: number) => row % 2 === 0;

  it('given any lists one after the other, then it answers as a plain filter does', async () => {
    await fc.assert(
      fc.property(fc.array(fc.array(fc.nat(3), { maxLength: 4 })), (lists) => {
        expect(lists.map(rowsWhere(isEven))).toEqual(lists.map((list) => list.filter(isEven)));
      }),
    );
  });

  it('given a change of a row that does not pass, then only that one is tested, and the answer is the same array', () => {
    const tested: number[] = [];
    const filter = rowsWhere((row: number) => tested.push(row) > 0 && isEven(row));
    const before = filter([1, 2, 3]);
    expect(filter([1, 2, 5])).toBe(before);
    expect(tested).toEqual([1, 2, 3, 5]);
  });
});
