import { describe, expect, it } from 'vitest';
import { readFileSync } from 'node:fs';
import { parseScenario } from '../scenario/parse.ts';
import { createEngine, everything } from '../engine/engine.ts';
import { datacenter, type Shape } from '../engine/testing/datacenters.ts';
import { accepted, factsOf, hostNamed, inject, kill, vmNamed } from '../engine/testing/run.ts';
import type { Scenario } from '../domain/scenario.ts';
import { LIVE } from '../protocol/frames.ts';
import { applyFrame, createDatacenterStore } from '../store/datacenter-store.ts';
import { killForecast } from './kill-forecast.ts';

const MINUTES = 60_000;

const lab = (given: Shape | Scenario) => {
  const engine = createEngine('hosts' in given ? given : datacenter(given));
  const forecast = (name: string) => {
    const store = createDatacenterStore();
    const { world } = engine;
    applyFrame(store, {
      ...LIVE,
      seq: 1,
      full: true,
      at: world.now,
      transport: { mode: 'paused', speed: 1, reached: 0 },
      changed: everything(world),
      removed: {},
      facts: [],
      datacenter: null,
    });
    const { tables } = store.getState();
    return killForecast(tables, tables.hosts.get(hostNamed(engine, name))!);
  };
  /** Kills, lets everything settle and tells what the cluster decided. */
  const killAndWatch = (name: string) => {
    const from = engine.world.now;
    kill(engine, name);
    engine.runUntil(from + 10 * MINUTES);
    const told = (kind: Parameters<typeof factsOf>[1]) =>
      factsOf(engine, kind).filter(({ at }) => at >= from);
    const kept = told('quorumKept').at(-1);
    const lost = told('quorumLost').at(-1);
    const ids = (kind: 'vmDied' | 'applicationReady') => new Set(told(kind).map((fact) => fact.ids.vm!));
    return {
      decision: kept ?? lost,
      quorum: kept ? (told('arbitrationWon').length > 0 ? 'challenged' : 'kept') : lost ? 'lost' : 'alone',
      claimed:
        told('quorumKept').length > 0 &&
        told('arbitrationWon').length === 0 &&
        told('witnessClaimed').length > 0,
      died: ids('vmDied'),
      back: ids('applicationReady'),
    };
  };
  return { engine, forecast, killAndWatch };
};

const sorted = (ids: Iterable<string>) => [...ids].toSorted();

describe('the forecast of a kill equals what the engine then does', () => {
  const shapes: [string, Shape, string[]][] = [
    [
      'four nodes with a disk witness, the owner last',
      { nodes: 4, vmsPerNode: 2 },
      ['NODE4', 'NODE3', 'NODE2'],
    ],
    [
      'four nodes with a disk witness, the owner first',
      { nodes: 4, vmsPerNode: 2 },
      ['NODE1', 'NODE2', 'NODE3'],
    ],
    ['three nodes without a witness', { nodes: 3, vmsPerNode: 1, quorumModel: 'NM' }, ['NODE2', 'NODE1']],
    ['two nodes with a disk witness', { nodes: 2, vmsPerNode: 2 }, ['NODE1', 'NODE2']],
    [
      'four nodes with a share witness, its owner among them',
      { nodes: 4, vmsPerNode: 1, quorumModel: 'NFSM' },
      ['NODE3', 'NODE1', 'NODE2'],
    ],
    [
      'three nodes of which the disk alone decides',
      { nodes: 3, vmsPerNode: 1, quorumModel: 'DO' },
      ['NODE3', 'NODE1', 'NODE2'],
    ],
  ];
  it.each(shapes)('given %s, when they are killed one after another', (_, shape, order) => {
    const { forecast, killAndWatch } = lab(shape);
    for (const name of order) {
      const foretold = forecast(name);
      const seen = killAndWatch(name);
      expect(foretold.quorum).toBe(seen.quorum);
      expect(foretold.claimsWitness).toBe(seen.claimed);
      const { votes, total, need } = foretold;
      // The last node's death leaves nobody to count.
      expect({ votes, total, need }).toEqual(seen.decision?.data ?? { votes: 0, total, need });
      expect(sorted([...foretold.hit, ...foretold.alsoDown])).toEqual(sorted(seen.died));
      expect(sorted(foretold.moving)).toEqual(sorted(seen.back));
    }
  });

  it.each(['reference', 'two-node', 'r2-shared-volumes'])(
    'given the datacenter %s, whichever node is killed, also when another one has no way to storage',
    (name) => {
      const file = new URL(`../../public/datacenters/${name}.json`, import.meta.url);
      const parsed = parseScenario(JSON.parse(readFileSync(file, 'utf8')));
      if (!parsed.ok) throw new Error(parsed.problems[0]!.reason);
      const { hosts } = parsed.scenario;
      for (const [i, killed] of hosts.entries())
        for (const cut of [null, hosts[(i + 1) % hosts.length]!]) {
          const { engine, forecast, killAndWatch } = lab(parsed.scenario);
          engine.runUntil(MINUTES);
          if (cut !== null)
            for (let path = 0; path < 2; path += 1)
              engine.order('injectFault', {
                fault: { kind: 'storagePathLoss', host: hostNamed(engine, cut.name), path: 'active' },
              });
          engine.runUntil(20 * MINUTES);
          const foretold = forecast(killed.name);
          const seen = killAndWatch(killed.name);
          const at = `${name}: ${killed.name} killed, ${cut?.name} cut off`;
          expect([at, foretold.quorum]).toEqual([at, seen.quorum]);
          expect([at, ...sorted([...foretold.hit, ...foretold.alsoDown])]).toEqual([
            at,
            ...sorted(seen.died),
          ]);
          expect([at, ...sorted(foretold.moving)]).toEqual([
            at,
            ...sorted([...seen.back].filter((vm) => foretold.hit.includes(vm))),
          ]);
        }
    },
  );

  it('given a VM that only one node may own, when that node is killed, then it is foretold to stay down', () => {
    const { engine, forecast, killAndWatch } = lab({
      nodes: 2,
      vmsPerNode: 1,
      vm: (index) => (index === 1 ? { possibleOwners: ['NODE2'] } : {}),
    });
    const foretold = forecast('NODE2');
    expect(foretold.staying).toEqual([vmNamed(engine, 'VM02')]);
    expect(killAndWatch('NODE2').back.size).toBe(0);
  });

  it('given the other node paused, when one is killed, then its VMs are foretold to stay down', () => {
    const { engine, forecast, killAndWatch } = lab({ nodes: 2, vmsPerNode: 1 });
    accepted(engine, 'pauseNode', { host: hostNamed(engine, 'NODE2') });
    const foretold = forecast('NODE1');
    expect(foretold.moving).toEqual([]);
    expect(killAndWatch('NODE1').back.size).toBe(0);
  });

  it('given other nodes without a way to storage, when one is killed, then its VMs are foretold to stay down', () => {
    const { engine, forecast, killAndWatch } = lab({ nodes: 3, vmsPerNode: 1, quorumModel: 'NM' });
    for (const name of ['NODE1', 'NODE2'])
      inject(engine, { kind: 'storagePathLoss', host: hostNamed(engine, name), path: 'active' });
    const foretold = forecast('NODE3');
    expect(foretold.staying).toEqual([vmNamed(engine, 'VM03')]);
    expect(killAndWatch('NODE3').back.size).toBe(0);
  });

  it('given VMs larger than what the other node has free, then both amounts say so', () => {
    const { forecast } = lab({ nodes: 2, vmsPerNode: 2, ramMB: 8_192, hostRamMB: 24_576 });
    const { neededMB, freeMB } = forecast('NODE1');
    expect(neededMB).toBeGreaterThan(freeMB);
  });

  it('given a host without power, then nothing is lost a second time', () => {
    const { engine, forecast, killAndWatch } = lab({ nodes: 4, vmsPerNode: 1 });
    killAndWatch('NODE4');
    const foretold = forecast('NODE4');
    expect(foretold.off).toBe(true);
    expect(foretold.hit).toEqual([]);
    expect(engine.world.hosts[hostNamed(engine, 'NODE4')].vms).toEqual([]);
  });
});
