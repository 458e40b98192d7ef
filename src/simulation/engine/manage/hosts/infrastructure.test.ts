/** Hosts and clusters that are set up while the datacenter runs. Their timing and refusals are in scenarios. */
import { describe, expect, it } from 'vitest';
import type { ClusterProposal } from '../../../domain/clusters/cluster-proposal.ts';
import type { HostId } from '../../../domain/ids.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import { runToCompletion } from '../../../../lib/slices.ts';
import type { Args } from '../../../protocol/commands.ts';
import { createEngine, restoreEngine, type Engine } from '../../engine.ts';
import { checkInvariants } from '../../invariants.ts';
import { stateHash } from '../../kernel/hash.ts';
import { answer } from '../../answers/queries.ts';
import { planRecovery } from '../../answers/recovery/plan.ts';
import { storedForm } from '../../stored/form.ts';
import { readWorld } from '../../stored/read.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { accepted, hostNamed, inject, kill } from '../../testing/run.ts';

const ALIKE = {
  like: null,
  model: null,
  ramMB: null,
  logicalCpus: null,
  adapters: null,
  fabric: null,
  os: null,
  edition: null,
  install: null,
  hostGroup: null,
};

const add = (engine: Engine, name: string, options: Partial<Args<'addHost'>> = {}): HostId => {
  accepted(engine, 'addHost', { ...ALIKE, name, ...options });
  return hostNamed(engine, name);
};

const create = (engine: Engine, nodes: HostId[], options: Partial<Args<'createCluster'>> = {}) =>
  accepted(engine, 'createCluster', {
    name: 'NEW',
    nodes,
    model: null,
    lun: null,
    share: null,
    ignoreFailedTests: false,
    ...options,
  });

const CREATION_MS = 90_000;

/** CLUSTER1 with two nodes, and so many added hosts. */
const withBareHosts = (count: number, change: (scenario: Scenario) => void = () => {}) => {
  const scenario = datacenter({ nodes: 2, vmsPerNode: 1 });
  change(scenario);
  const engine = createEngine(scenario);
  return { engine, nodes: Array.from({ length: count }, (_, i) => add(engine, `BARE${i + 1}`)) };
};

const proposalFor = (engine: Engine, nodes: HostId[]) =>
  answer(engine, 'clusterProposal', { nodes }) as ClusterProposal;
const resultOf = ({ validation }: ClusterProposal, test: string) =>
  validation.tests.find(({ name }) => name === test)!.result;

describe('an added host', () => {
  it('given another host with faults, then it is what the file would have built, without them', () => {
    const scenario = datacenter({ nodes: 2, vmsPerNode: 1, os: '2008R2', fabric: 'fc-4g' });
    const engine = createEngine(scenario);
    inject(engine, { kind: 'nicFailure', host: 'host:2', network: 'network:2', adapter: 'all' });
    inject(engine, { kind: 'cpuMismatch', host: 'host:2' });
    const id = add(engine, 'SPARE');
    const built = createEngine({
      ...scenario,
      hosts: [...scenario.hosts, { ...scenario.hosts[1]!, name: 'SPARE', os: '2008R2' }],
    });
    expect(engine.world.hosts[id]).toEqual(built.world.hosts[id]);
  });

  it('given two adapters on one network and none on the other, then it has these', () => {
    const { engine } = withBareHosts(0);
    const id = add(engine, 'SPARE', { adapters: ['network:2', 'network:2'] });
    expect(engine.world.hosts[id]!.nics.map(({ name, purpose }) => `${name}: ${purpose}`)).toEqual([
      'Private: heartbeat',
      'Private #2: heartbeat',
    ]);
  });
});

describe('a removed host', () => {
  it('given it was evicted while it was cut off from another node, then nothing refers to it any more', () => {
    const engine = createEngine(
      datacenter({ nodes: 3, vmsPerNode: 1, vm: (i) => (i === 2 ? { state: 'off' } : {}) }),
    );
    inject(engine, { kind: 'lunPathLoss', host: 'host:3', lun: 'lun:2' });
    kill(engine, 'NODE3');
    inject(engine, { kind: 'pairLoss', host: 'host:1', other: 'host:3' });
    engine.runUntil(60_000);
    accepted(engine, 'evictNode', { host: 'host:3' });
    accepted(engine, 'removeHost', { host: 'host:3' });
    const {
      records: { jobs: _, ...records },
      pending,
      links,
      series,
    } = storedForm(engine.world);
    expect(JSON.stringify([records, pending, links, series])).not.toContain('host:3');
    expect(checkInvariants(engine.world)).toEqual([]);
  });
});

describe('validation of hosts that are no cluster yet', () => {
  it('given two hosts like the nodes, then the storage tests run on the new witness disk, and nothing is changed', () => {
    const { engine, nodes } = withBareHosts(2);
    const hash = stateHash(engine.world);
    const proposal = proposalFor(engine, nodes);
    expect(proposal).toMatchObject({ model: 'NDM', lun: null, luns: [], newLunOn: 'MD3000i' });
    expect(resultOf(proposal, 'Validate Disk Arbitration')).toBe('Success');
    expect(stateHash(engine.world)).toBe(hash);
  });

  it('given a host with R2 and one without, then the test of versions fails', () => {
    const { engine, nodes } = withBareHosts(1);
    const proposal = proposalFor(engine, [...nodes, add(engine, 'NEWER', { os: '2008R2' })]);
    expect(resultOf(proposal, 'Validate Operating System Versions')).toBe('Failed');
  });

  it.each([
    ['three hosts', 3, () => {}, { model: 'NM', lun: null }],
    [
      'a small unused LUN',
      2,
      ({ arrays }: Scenario) => void arrays[0]!.luns.push({ name: 'Small', sizeMB: 1_024, letter: null }),
      { model: 'NDM', lun: 'lun:4', newLunOn: null },
    ],
    [
      'a full array',
      2,
      ({ arrays }: Scenario) => void (arrays[0]!.capacityMB = 512 + 2 * 102_400),
      { model: 'NM', newLunOn: null },
    ],
  ])('given %s, then the quorum model follows', (_, count, change, expected) => {
    const { engine, nodes } = withBareHosts(count, change);
    expect(proposalFor(engine, nodes)).toMatchObject(expected);
  });
});

describe('a created cluster', () => {
  it('given its job has ended, then every record that is new or different was announced to the windows', () => {
    const { engine, nodes } = withBareHosts(2);
    create(engine, nodes);
    engine.runUntil(CREATION_MS - 1);
    engine.takeChanges();
    const before = storedForm(engine.world).records;
    engine.runUntil(CREATION_MS);
    const unchanged = new Set(
      Object.values(before)
        .flat()
        .map((record) => JSON.stringify(record)),
    );
    const different = Object.values(storedForm(engine.world).records)
      .flat()
      .filter((record) => !unchanged.has(JSON.stringify(record)));
    expect(different.map(({ id }) => id)).toContain('cluster:2');
    expect(Object.values(engine.takeChanges().changed).flat()).toEqual(expect.arrayContaining(different));
  });

  it('given the datacenter is stored in the middle of the job, then it ends the same', () => {
    const { engine, nodes } = withBareHosts(2);
    create(engine, nodes);
    engine.runUntil(70_000);
    const reopened = restoreEngine(
      readWorld(JSON.parse(JSON.stringify(storedForm(engine.world))) as { version: number }, null),
    );
    for (const one of [engine, reopened]) one.runUntil(CREATION_MS);
    expect(reopened.world.clusters['cluster:2']).toMatchObject({ name: 'NEW', quorumModel: 'NDM' });
    expect(stateHash(reopened.world)).toBe(stateHash(engine.world));
  });

  it('given a highly available virtual machine on it and no power, then the diagnosis names it, and the plan brings the machine back', () => {
    const { engine, nodes } = withBareHosts(1, ({ hosts, vms }) => {
      hosts.push({ ...hosts[0]!, name: 'ALONE' });
      Object.assign(vms[1]!, { on: 'ALONE', state: 'off' });
    });
    create(engine, [hostNamed(engine, 'ALONE'), ...nodes]);
    engine.runUntil(CREATION_MS);
    accepted(engine, 'makeHighlyAvailable', { vm: 'vm:2' });
    engine.runUntil(2 * CREATION_MS);
    accepted(engine, 'startVm', { vm: 'vm:2' });
    engine.runUntil(4 * CREATION_MS);
    for (const name of ['ALONE', 'BARE1']) kill(engine, name);
    engine.runUntil(5 * CREATION_MS);
    const { diagnosis, orders } = answer(engine, 'diagnosis', {});
    expect(diagnosis.clusters).toMatchObject([{ cluster: 'cluster:2' }]);
    expect(orders).toMatchObject(['ALONE', 'BARE1'].map((host) => ({ do: 'healFault', host })));
    expect(runToCompletion(planRecovery(engine.world)).back).toEqual(['vm:2']);
  });
});
