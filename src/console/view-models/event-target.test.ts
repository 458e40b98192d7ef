import { describe, expect, it } from 'vitest';
import type { SimEventName } from '../../simulation/domain/events.ts';
import { createEngine, allEntities } from '../../simulation/engine/engine.ts';
import { allEvents } from '../../simulation/engine/kernel/history.ts';
import { datacenter } from '../../simulation/engine/testing/datacenters.ts';
import { eventsOf, hostNamed, kill, vmNamed } from '../../simulation/engine/testing/run.ts';
import { LIVE } from '../../simulation/protocol/frames.ts';
import { applyFrame, createDatacenterStore } from '../store/datacenter-store.ts';
import { concerns, idsAbout, eventDestinationOf } from './event-target.ts';

/** NODE2 was killed, everything failed over. */
const afterFailover = () => {
  const engine = createEngine(datacenter({ nodes: 4, vmsPerNode: 1 }));
  kill(engine, 'NODE2');
  engine.runUntil(300_000);
  const store = createDatacenterStore();
  applyFrame(store, {
    ...LIVE,
    seq: 1,
    full: true,
    at: engine.world.now,
    transport: { mode: 'paused', speed: 1, reached: 0 },
    changed: allEntities(engine.world),
    removed: {},
    events: [],
    datacenter: null,
  });
  const { tables } = store.getState();
  const kindsAbout = (id: string): Set<SimEventName> => {
    const ids = new Set(idsAbout(tables, id).split(' '));
    return new Set(
      allEvents(engine.world.history)
        .filter((event) => concerns(event, ids))
        .map(({ kind }) => kind),
    );
  };
  return { engine, tables, kindsAbout, first: (kind: SimEventName) => eventsOf(engine, kind)[0] };
};

describe('what events are about', () => {
  it('given a VM, then events of its group and resources are its own, and those of another VM are not', () => {
    const { engine, kindsAbout } = afterFailover();
    const own = kindsAbout(vmNamed(engine, 'VM02'));
    expect([...own]).toEqual(
      expect.arrayContaining([
        'vmDied',
        'groupTakenOver',
        'groupOnline',
        'configurationOnline',
        'applicationReady',
      ]),
    );
    expect(own).not.toContain('hostPowerLost');
    expect(kindsAbout(vmNamed(engine, 'VM01'))).not.toContain('vmDied');
  });

  it('given a host, then events of its node are its own', () => {
    const { engine, kindsAbout } = afterFailover();
    const own = kindsAbout(hostNamed(engine, 'NODE2'));
    expect([...own]).toEqual(
      expect.arrayContaining(['hostPowerLost', 'heartbeatLost', 'nodeRemoved', 'vmDied']),
    );
    expect(kindsAbout(hostNamed(engine, 'NODE3'))).not.toContain('nodeRemoved');
  });

  it('given an array or a cluster, then events of their parts are theirs', () => {
    const { kindsAbout } = afterFailover();
    expect([...kindsAbout('array:1')]).toEqual(expect.arrayContaining(['diskReserved', 'diskOnline']));
    expect([...kindsAbout('cluster:1')]).toEqual(
      expect.arrayContaining(['regroupStarted', 'nodeRemoved', 'quorumKept', 'groupOnline']),
    );
  });

  it('given something that does not exist, then nothing is about it', () => {
    const { kindsAbout } = afterFailover();
    for (const id of ['vm:999', 'nonsense', '']) expect(kindsAbout(id).size).toBe(0);
  });
});

describe('where events lead', () => {
  it('given any event of a failover, then it leads to a thing that is there', () => {
    const { engine, tables } = afterFailover();
    const all = new Set(Object.values(tables).flatMap((table) => [...table.keys()] as string[]));
    const astray = allEvents(engine.world.history).filter((event) => {
      const target = eventDestinationOf(event, tables);
      return !all.has(target?.selected ?? '');
    });
    expect(astray).toEqual([]);
  });

  it('given events of groups, resources and nodes, then they lead to the VM, the LUN and the host behind', () => {
    const { engine, tables, first } = afterFailover();
    const moved = eventsOf(engine, 'groupOnline').map((event) => eventDestinationOf(event, tables)?.selected);
    expect(moved).toContain(vmNamed(engine, 'VM02'));
    expect(eventDestinationOf(first('diskOnline')!, tables)?.view).toBe('storage');
    expect(eventDestinationOf(first('nodeRemoved')!, tables)).toEqual({
      id: hostNamed(engine, 'NODE2'),
      selected: hostNamed(engine, 'NODE2'),
      view: 'hosts',
    });
  });
});
