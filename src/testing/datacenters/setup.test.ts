/** The setup of a datacenter: its three properties, and what it does with hosts, states and references. */
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { convert } from '../../plan/import/inventory/convert/convert.ts';
import { randomInventory } from '../../plan/import/inventory/convert/testing/random-inventory.ts';
import { SUGGESTED } from '../../plan/import/inventory/review.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { HOUR, MINUTE } from '../../simulation/domain/units.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { checkInvariants } from '../../simulation/engine/invariants.ts';
import { accepted } from '../../simulation/engine/testing/run.ts';
import { randomScenario } from '../../simulation/engine/testing/random-scenario.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import { setupOf } from '../../simulation/replay/setup/setup-of.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { setupProblems, setupRoundTrip } from '../random-runs/setup-properties.ts';
import { sampleSize } from '../sample-size.ts';
import { productDatacenter } from './product-datacenters.ts';
import type { Fault } from '../../simulation/domain/faults.ts';
import { playDisasterOn } from '../../simulation/engine/answers/recovery/play-disaster.ts';

const SAMPLES = readdirSync(new URL('../../../public/datacenters/', import.meta.url)).map((it) =>
  it.replace('.json', ''),
);
const seeds = (count: number) => Array.from({ length: count }, (_, i) => `setup-${i}`);

describe('the setup is the file without a history and after faults, and has the same settings after any actions', () => {
  it.each(SAMPLES)('given the sample %s', (name) => {
    for (const seed of seeds(sampleSize(1, 20)))
      expect([seed, ...setupProblems(productDatacenter(name), seed)]).toEqual([seed]);
  });

  it.each(['small', 'replica', 'pool', 'upgrade'] as const)(
    'given random datacenters of the kind %s',
    (size) => {
      for (const seed of seeds(sampleSize(3, 100)))
        expect([seed, ...setupProblems(randomScenario(seed, size), seed)]).toEqual([seed]);
    },
  );

  it.each(seeds(sampleSize(6, 150)))('given the random import %s', (seed) => {
    const { file } = convert(randomInventory(seed), SUGGESTED);
    const read = file && parseScenario(JSON.parse(JSON.stringify(file)));
    expect(read?.ok ? setupProblems(read.scenario, seed) : read).toEqual(file && []);
  });
});

/** Runs actions as a file writes them, each with time to finish. */
const after = (file: Scenario, actions: readonly object[], waitMs = HOUR): Engine => {
  const until = '1h';
  const read = parseScenario({
    ...toFile(file),
    orders: actions.map((it) => ({ at: '0s', ...it })),
    expect: [],
    until,
  });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const engine = createEngine(file);
  for (const action of read.scenario.orders) {
    expect({ action, ...runTimedAction(engine, action) }).toMatchObject({ action, ok: true });
    engine.runUntil(engine.world.now + waitMs);
  }
  return engine;
};

const places = ({ vms }: Scenario) => vms.map(({ name, on, state }) => [name, on, state]);

describe('given two nodes', () => {
  const file = productDatacenter('two-node');
  const [first, second] = file.vms;
  const other = file.hosts.find(({ name }) => name !== first.on)!.name;
  const moves = [
    { do: 'quickMigrate', vm: first.name, to: other },
    { do: 'shutDownVm', vm: second.name },
  ];

  it('when one figure is changed, then nothing else in the file is', () => {
    const { world } = after(file, [...moves, { do: 'configureMoney', currency: '€' }]);
    expect(toFile(setupOf(world, file))).toEqual(
      toFile({ ...file, money: { ...file.money, currency: '€' } }),
    );
  });

  it('when machines were moved and stopped, then only the setup as placed has that', () => {
    const { world } = after(file, moves);
    expect(setupOf(world, file)).toBe(file);
    expect(places(setupOf(world, file, { asPlaced: true })).slice(0, 2)).toEqual([
      [first.name, other, 'running'],
      [second.name, second.on, 'off'],
    ]);
  });

  it('when a node is evicted, then its machines start on the other one', () => {
    const { world } = after(file, [{ do: 'evictNode', host: first.on }]);
    expect(places(setupOf(world, file))).toEqual(file.vms.map(({ name }) => [name, other, 'running']));
  });

  it.each(['Configuration', 'Disk'])(
    'when a machine and its %s have no possible owner in common, then both keep theirs, and it stays off',
    (kind) => {
      const engine = after(file, [{ do: 'offlineGroup', group: first.name }]);
      const { resources, hosts, vms } = engine.world;
      const own = resources[vms['vm:1'].resource!];
      const needed = own.dependsOn.find((id) => resources[id].type.endsWith(kind))!;
      const [here, there] = [first.on, other].map(
        (it) => Object.values(hosts).find(({ name }) => name === it)!.id,
      );
      accepted(engine, 'configureResource', { resource: own.id, possibleOwners: [here] });
      accepted(engine, 'configureResource', { resource: needed, possibleOwners: [there] });
      expect(setupRoundTrip(engine.world, file)).toEqual([]);
      const started = createEngine(setupOf(engine.world, file));
      started.order('startVm', { vm: 'vm:1' });
      started.runUntil(HOUR);
      expect([started.world.vms['vm:1'].phase.kind, ...checkInvariants(started.world)]).toEqual(['off']);
    },
  );

  it('when a machine is still being created, then it is left out with its LUN', () => {
    const { world } = after(file, [{ do: 'createVm', name: 'NEW', source: 'Windows Server 2008' }], 1_000);
    expect(setupOf(world, file)).toBe(file);
  });

  it('when machines are renamed and deleted, then evidence, timed actions and assumed values follow', () => {
    const marked: Scenario = {
      ...file,
      vms: file.vms.map((vm) => ({ ...vm, assumed: ['name', 'ramMB'] })),
      evidence: [first, second].map(({ name }) => ({ topic: 'local-iso', vms: [name] })),
      orders: [first, second].map(({ name }) => ({ at: 9 * HOUR, do: 'saveVm', vm: name })),
      untilMs: 9 * HOUR,
    };
    const { world } = after(marked, [
      { do: 'configureVm', vm: first.name, name: 'ERP' },
      { do: 'turnOffVm', vm: second.name },
      { do: 'deleteVm', vm: second.name },
    ]);
    expect(setupOf(world, marked)).toMatchObject({
      vms: [{ name: 'ERP', assumed: ['ramMB'] }, ...file.vms.slice(2).map(({ name }) => ({ name }))],
      evidence: [{ vms: ['ERP'] }],
      orders: [{ vm: 'ERP' }],
    });
  });

  it('when a timed action has added an adapter, then the setup has the adapter and not the action', () => {
    const action = { do: 'addHostAdapter', host: other } as const;
    const setup = setupOf(after(file, [action]).world, { ...file, orders: [{ at: 0, ...action }] });
    const ports = ({ hosts }: Scenario) => hosts.flatMap(({ nics }) => nics).length;
    expect([ports(setup), setup.orders]).toEqual([ports(file) + 1, []]);
  });
});

describe('given a replica that has taken over', () => {
  const file = productDatacenter('replica');
  const vm = file.vms.find(({ replica }) => replica)!;
  const failOver = (reverse: boolean) =>
    after(file, [{ do: 'plannedFailover', vm: vm.name, shutDown: true, reverse }]).world;

  it('when the replication is not reversed, then the setup is the file', () => {
    expect(setupOf(failOver(false), file)).toBe(file);
  });

  it('when it is reversed, then the two ends have changed places', () => {
    const { vms, clusters } = setupOf(failOver(true), file);
    const clusterOf = (host: string) => clusters.find(({ nodes }) => nodes.includes(host))!.name;
    const { on, replica } = vms.find(({ name }) => name === vm.name)!;
    expect([clusterOf(on), replica!.to]).toEqual([vm.replica!.to, clusterOf(vm.on)]);
  });
});

it.each<Fault>([
  { kind: 'siteDestroyed', site: 'site:1' },
  { kind: 'arrayDestroyed', array: 'array:1' },
  { kind: 'ransomwareAttack' },
])('given the wholesaler, when it has recovered from $kind, then its setup is the file', (fault) => {
  const file = productDatacenter('wholesaler');
  const played = playDisasterOn(createEngine(file).world, fault);
  expect('world' in played ? setupOf(played.world, file) : played).toBe(file);
});

it('given bare hosts, when they are set up step by step, then each step survives in the setup', () => {
  const file = productDatacenter('bare-hosts');
  const hosts = file.hosts.map(({ name }) => name);
  const steps = [
    ...['installFeatures', 'connectIscsi'].flatMap((action) => hosts.map((host) => ({ do: action, host }))),
    ...hosts.map((host) => ({ do: 'createVirtualSwitch', host, name: 'Guests' })),
    { do: 'createLun', name: 'Data', sizeMB: 204_800 },
    { do: 'prepareDisk', lun: 'Data', stage: 'initialized' },
    { do: 'prepareDisk', lun: 'Data' },
    { do: 'createCluster', name: 'HVC', nodes: hosts, model: 'NM', ignoreFailedTests: true },
    { do: 'presentLun', lun: 'Data', cluster: 'HVC', kind: 'csv' },
    { do: 'createVm', name: 'WEB', source: 'Windows Server 2025' },
  ];
  for (let count = 1; count <= steps.length; count += 1)
    expect([count, ...setupRoundTrip(after(file, steps.slice(0, count), 30 * MINUTE).world, file)]).toEqual([
      count,
    ]);
});
