/** Versions of the cluster's database. */
import { describe, expect, it } from 'vitest';
import { createEngine, type Engine } from '../../engine.ts';
import { stateHash } from '../../kernel/hash.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { accepted, eventsOf, hostNamed, inject, kill } from '../../testing/run.ts';

const CLUSTER = 'cluster:1';
const pause = (engine: Engine, name: string) =>
  accepted(engine, 'pauseNode', { host: hostNamed(engine, name) });
const versions = ({ world }: Engine) => Object.values(world.nodes).map(({ dbEpoch }) => dbEpoch);

describe('the database of a cluster', () => {
  it('given a witness that has failed, when the configuration changes, then event 1557 is logged and its copy stays old', () => {
    const engine = createEngine(datacenter({ nodes: 3, vmsPerNode: 1, quorumModel: 'NFSM' }));
    inject(engine, { kind: 'witnessShareDown', cluster: CLUSTER });
    engine.runUntil(60_000);
    pause(engine, 'NODE2');
    expect(eventsOf(engine, 'witnessNotUpdated')).toHaveLength(1);
    expect(engine.world.clusters[CLUSTER]).toMatchObject({ dbEpoch: 2, witnessEpoch: 1 });
    expect(versions(engine)).toEqual([2, 2, 2]);
  });

  it('given a node that was down during a change, when it joins, then it has the new version', () => {
    const engine = createEngine(datacenter({ nodes: 3, vmsPerNode: 1, quorumModel: 'NM' }));
    const { fault } = kill(engine, 'NODE3');
    engine.runUntil(60_000);
    pause(engine, 'NODE2');
    expect(versions(engine)).toEqual([2, 2, 1]);
    accepted(engine, 'healFault', { fault });
    engine.runUntil(400_000);
    expect(versions(engine)).toEqual([2, 2, 2]);
  });

  it('given a stale node, when it is forced, then its database is the newest from then on', () => {
    const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 1, quorumModel: 'NFSM' }));
    inject(engine, { kind: 'split', hosts: [hostNamed(engine, 'NODE2')] });
    engine.runUntil(30_000);
    pause(engine, 'NODE1');
    expect(versions(engine)).toEqual([2, 1]);
    kill(engine, 'NODE1');
    engine.runUntil(90_000);
    accepted(engine, 'forceQuorum', { host: hostNamed(engine, 'NODE2') });
    engine.runUntil(95_000);
    expect(versions(engine)).toEqual([2, 3]);
  });

  /** NODE2 is cut off while the configuration changes on NODE1; then NODE1 is lost, and NODE2 is forced. */
  const forcedOnTheOldOne = (change: (engine: Engine) => void): Engine => {
    const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 1, quorumModel: 'NFSM' }));
    inject(engine, { kind: 'split', hosts: [hostNamed(engine, 'NODE2')] });
    engine.runUntil(60_000);
    change(engine);
    engine.runUntil(120_000);
    kill(engine, 'NODE1');
    engine.runUntil(180_000);
    accepted(engine, 'forceQuorum', { host: hostNamed(engine, 'NODE2') });
    engine.runUntil(300_000);
    return engine;
  };
  const groupNamed = ({ world }: Engine, name: string) =>
    Object.values(world.groups).find((group) => group.name === name)!;

  it('given a group that was taken Offline without a node, when that node is forced, then it brings the group Online', () => {
    const engine = forcedOnTheOldOne((it) =>
      accepted(it, 'offlineGroup', { group: groupNamed(it, 'VM01').id }),
    );
    expect(eventsOf(engine, 'changesLost').map(({ data }) => data)).toEqual([
      { what: 'VM01 taken Offline', others: 'NODE1', version: 1 },
    ]);
    expect(Object.values(engine.world.vms)[0].phase.kind).toBe('running');
  });

  it('given settings that were made without a node, when that node is forced, then they are as they were', () => {
    const engine = forcedOnTheOldOne((it) => {
      const host = hostNamed(it, 'NODE1');
      const group = groupNamed(it, 'VM01');
      pause(it, 'NODE1');
      accepted(it, 'configureGroup', { group: group.id, preferredOwners: [host], offlineAction: 'shutDown' });
      accepted(it, 'configureResource', {
        resource: group.resources[0],
        policies: { restartThreshold: 3 },
      });
    });
    const { preferredOwners, resources } = groupNamed(engine, 'VM01');
    expect(preferredOwners).toEqual([]);
    expect(engine.world.resources[resources[0]].policies).toBeNull();
    expect(Object.values(engine.world.vms)[0].offlineAction).toBe('save');
    expect(Object.values(engine.world.nodes).map(({ paused }) => paused)).toEqual([false, false]);
  });

  it('given changes that were lost, when the node that had them is forced later, then they are back', () => {
    const engine = forcedOnTheOldOne((it) => pause(it, 'NODE1'));
    const isPaused = () => engine.world.nodes['node:1'].paused;
    expect(isPaused()).toBe(false);
    kill(engine, 'NODE2');
    const lost = Object.values(engine.world.faults).find(({ fault }) => fault.kind === 'nodePowerLoss')!;
    accepted(engine, 'healFault', { fault: lost.id });
    engine.runUntil(600_000);
    accepted(engine, 'forceQuorum', { host: hostNamed(engine, 'NODE1') });
    engine.runUntil(610_000);
    expect(isPaused()).toBe(true);
    expect(eventsOf(engine, 'changesLost').at(-1)!.data).toMatchObject({
      what: 'the change back to the cluster database of NODE2',
      others: 'NODE2',
    });
  });

  it('given nobody who missed anything, when the configuration changes, then nothing is kept of what was before', () => {
    const engine = createEngine(datacenter({ nodes: 3, vmsPerNode: 1, quorumModel: 'NM' }));
    const { fault } = kill(engine, 'NODE3');
    engine.runUntil(60_000);
    pause(engine, 'NODE2');
    expect(engine.world.unheard[CLUSTER]).toHaveLength(1);
    accepted(engine, 'healFault', { fault });
    engine.runUntil(400_000);
    accepted(engine, 'resumeNode', { host: hostNamed(engine, 'NODE2') });
    expect(engine.world.unheard).toEqual({});
  });

  it('given a change that a node has missed, then the state hash differs, since the future depends on it', () => {
    const { world } = forcedOnTheOldOne((it) => pause(it, 'NODE1'));
    expect(stateHash({ ...world, unheard: {} })).not.toBe(stateHash(world));
  });
});
