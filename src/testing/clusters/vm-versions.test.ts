/** Configuration versions (R-1600, R-1601) through moves, copies, storage and the version in the top bar. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { ClusterOs } from '../../simulation/domain/versions/cluster-os.ts';
import type { Scenario, ScenarioVm } from '../../simulation/domain/scenario.ts';
import { HOUR, MINUTE } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { configurationOf } from '../../simulation/engine/checks/vm-version.ts';
import { createEngine, reopenEngine, type Engine } from '../../simulation/engine/engine.ts';
import { checkInvariants } from '../../simulation/engine/invariants.ts';
import { WORLD_VERSION } from '../../simulation/engine/kernel/world.ts';
import { storedForm } from '../../simulation/engine/stored/form.ts';
import { readWorld } from '../../simulation/engine/stored/read.ts';
import { accepted, eventsOf, vmNamed } from '../../simulation/engine/testing/run.ts';
import { onVersion } from '../../simulation/scenario/move-to-version.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import type { Ratings } from '../../simulation/domain/load/placement.ts';

const file = JSON.parse(
  readFileSync(
    new URL('../../../scenarios/moved-to-another-cluster-live/case.json', import.meta.url),
    'utf8',
  ),
) as { clusters: object[]; vms: object[] };

/** WEB01 is on the first cluster, and NODE4 is a node of the second. */
const between = (from: ClusterOs, to: ClusterOs, web: Partial<ScenarioVm> = {}): Scenario => {
  const read = parseScenario({
    ...file,
    clusters: file.clusters.map((it, i) => ({ ...it, os: i === 0 ? from : to })),
    vms: file.vms.map((it, i) => ({ ...it, guest: 'windows-2008-r2', ...(i === 0 && web) })),
    orders: [],
  });
  if (!read.ok) throw new Error(read.problems[0].reason);
  return read.scenario;
};

const [vm, host] = ['vm:1', 'host:4'] as const;
const MOVE = { vm, to: host, transfer: 'network', lun: null, newLunMB: null } as const;
const PLACE = { host, lun: null, newLun: null, highlyAvailable: null, start: false };
const wait = (engine: Engine) => engine.runUntil(engine.world.now + HOUR);
const versionOf = (engine: Engine, name = 'WEB01') => configurationOf(engine.world, vmNamed(engine, name));
const newestItem = ({ world }: Engine) => Object.values(world.library).at(-1)!.id;

describe('the configuration version', () => {
  it.each([
    ['2016', '2025', '8.0'],
    ['2012R2', '2019', '5.0'],
    ['2008R2', '2022', '10.0'],
  ] as const)('given a move from %s to %s, then it is %s afterward', (from, to, version) => {
    const engine = createEngine(between(from, to));
    accepted(engine, 'moveVm', MOVE);
    wait(engine);
    expect([engine.world.vms[vm].lastHost, versionOf(engine)]).toEqual([host, version]);
  });

  it('given 8.0 on 2025, when it moves back to 2016, then there is nothing to upgrade', () => {
    const engine = createEngine(between('2025', '2016', { configurationVersion: '8.0', state: 'off' }));
    accepted(engine, 'moveVm', MOVE);
    wait(engine);
    expect(engine.order('updateVmVersion', { vm })).toMatchObject({ because: 'vm-version-is-newest' });
  });

  it('given a host that does not run it, then that host has zero stars and says why', () => {
    const { items } = answer(createEngine(between('2025', '2022')), 'ratings', {
      vms: [vm],
      among: 'datacenter',
    }) as Ratings;
    const blocked = items.filter(({ reasons }) =>
      reasons.some(({ kind }) => kind === 'configurationVersion'),
    );
    expect(blocked.map((it) => it.host).toSorted()).toEqual(['host:4', 'host:5', 'host:6']);
  });

  it('given 8.0, then a clone and a stored virtual machine keep it, and one from a template does not', () => {
    const engine = createEngine(between('2016', '2025', { state: 'off' }));
    accepted(engine, 'cloneVm', { ...PLACE, vm, name: 'CLONE' });
    wait(engine);
    accepted(engine, 'createTemplate', { vm, name: 'Web' });
    wait(engine);
    const blank = {
      hardwareProfile: null,
      guestProfile: null,
      guest: null,
      app: null,
      ramMB: null,
      vcpus: null,
    };
    accepted(engine, 'createVm', {
      ...PLACE,
      ...blank,
      diskMB: null,
      diskType: null,
      source: newestItem(engine),
      name: 'NEW',
    });
    accepted(engine, 'storeVm', { vm });
    wait(engine);
    accepted(engine, 'deployVm', { ...PLACE, libraryItem: newestItem(engine), name: null });
    wait(engine);
    expect(['CLONE', 'NEW', 'WEB01'].map((name) => versionOf(engine, name))).toEqual(['8.0', '12.0', '8.0']);
  });

  it('given 5.0 in the library, then 2025 refuses it', () => {
    const engine = createEngine(between('2012R2', '2025', { state: 'off' }));
    accepted(engine, 'storeVm', { vm });
    wait(engine);
    expect(engine.order('deployVm', { ...PLACE, libraryItem: newestItem(engine), name: null })).toMatchObject(
      { because: 'vm-version-too-old' },
    );
  });

  it('when a node is evicted, then its host still runs the version of its cluster', () => {
    const engine = createEngine(between('2022', '2022'));
    accepted(engine, 'evictNode', { host: 'host:3' });
    wait(engine);
    expect(engine.order('moveVm', { ...MOVE, to: 'host:3' })).toMatchObject({ ok: true });
  });

  it('given the version in the top bar, then the default follows, and one that the file names stays or is the reason', () => {
    const on2025 = (web: Partial<ScenarioVm>) => onVersion(between('2019', '2019', web), '2025');
    expect(
      [{}, { configurationVersion: '8.0' } as const].map((web) =>
        versionOf(createEngine(on2025(web) as Scenario)),
      ),
    ).toEqual(['12.0', '8.0']);
    expect(on2025({ configurationVersion: '5.0' })).toEqual({
      reason: expect.stringContaining('the configuration version of WEB01'),
    });
  });
});

describe('a stored datacenter', () => {
  it('given version 26 with a move from 2012 R2 to 2025 in progress, then the move fails, and the virtual machine runs on', () => {
    const engine = createEngine(between('2012R2', '2019'));
    const { job } = accepted(engine, 'moveVm', MOVE);
    engine.runUntil(MINUTE);
    const state = { ...storedForm(engine.world), version: 26 };
    state.records.clusters[1].os = '2025';
    const opened = reopenEngine(state, between('2012R2', '2025'));
    expect([versionOf(opened), versionOf(opened, 'SQL01')]).toEqual(['5.0', '12.0']);
    wait(opened);
    const { lastHost, phase } = opened.world.vms[vm];
    expect([opened.world.jobs[job].state, lastHost, phase.kind]).toEqual(['failed', 'host:1', 'running']);
    expect([checkInvariants(opened.world), eventsOf(opened, 'vmMoved')]).toEqual([[], []]);
  });

  it('given an upgrade and a removed GPU, when a later version opens it, then the file brings neither back', () => {
    const scenario = between('2019', '2019', {
      configurationVersion: '5.0',
      liveMigration: false,
      state: 'off',
    });
    const engine = createEngine(scenario);
    accepted(engine, 'updateVmVersion', { vm });
    accepted(engine, 'configureVm', { vm, liveMigration: true });
    const state = JSON.parse(JSON.stringify(storedForm(engine.world))) as { version: number };
    const world = readWorld(state, scenario, WORLD_VERSION + 1);
    expect([configurationOf(world, vm), world.vms[vm].liveMigration]).toEqual(['9.0', undefined]);
  });
});

it('given a virtual machine that cannot be live migrated, when it moves to another cluster, then it is saved', () => {
  const engine = createEngine(between('2022', '2022', { liveMigration: false }));
  accepted(engine, 'moveVm', MOVE);
  wait(engine);
  expect([engine.world.vms[vm].lastHost, eventsOf(engine, 'vmSaved').length]).toEqual([host, 1]);
});
