/** Hyper-V Replica in Risks, Options and the years. The sample sends its changes every 5 min. */
import { expect, it } from 'vitest';
import { RATE_NAMES, type RateName } from '../../../simulation/domain/business-figures/rates.ts';
import { designIn } from '../../../simulation/domain/business-figures/plan.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { HOUR, MINUTE } from '../../../simulation/domain/units.ts';
import { caseLossOf } from '../model/analysis.ts';
import { risksHeadlineOf } from '../model/headline.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { checkInvariants } from '../../../simulation/engine/invariants.ts';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { randomScenario } from '../../../simulation/engine/testing/random-scenario.ts';
import { poolScenario } from '../../../testing/datacenters/pool-files.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { planIn } from '../../years/worker/averages/plan.ts';
import { applyChange } from '../../../simulation/what-if/changes/apply.ts';
import { atRest } from '../../../simulation/replay/play/repairs/at-rest.ts';
import { playYear } from '../../years/worker/play-year.ts';
import { cellOf, singlesOf } from './testing/analyze.ts';
import { withApplied } from './testing/inventories.ts';
import { caseCellText, verdictLabel } from '../model/text.ts';

const SAMPLE = productDatacenter('replica');
const REPLICA = { repairs: false, changes: [{ kind: 'replicaSite' as const }] };

/** Only one kind of failure, and only the first virtual machine costs anything: $60 a minute. */
const only = (scenario: Scenario, name: RateName, perYear: number): Scenario => ({
  ...scenario,
  money: {
    ...Object.fromEntries(RATE_NAMES.map((other) => [`${other}PerYear`, other === name ? perYear : 0])),
    updatesPerYear: 0,
    employees: 0,
    salesPerDay: 0,
    perHour: { [scenario.vms[0].name]: 3_600 },
  },
});

const small = (os: '2008R2' | '2012R2' | '2022') => datacenter({ nodes: 2, vmsPerNode: 1, os });

it('given replicas and 25 min to decide, when their site or array is lost, then they start only after that, and lose a cycle', () => {
  const analysis = singlesOf({ ...SAMPLE, money: { siteDecisionMinutes: 25 } });
  for (const subject of ['Site A', 'the array SAN-A']) {
    const { down, longestMs, failover } = caseLossOf(cellOf(analysis, subject));
    expect([down, failover?.machines, failover?.afterMs]).toEqual([0, 5, 25 * MINUTE]);
    expect(longestMs / MINUTE).toSatisfy((minutes: number) => minutes > 25 && minutes < 30);
    expect(failover!.workLostMs).toBeGreaterThanOrEqual(5 * MINUTE);
  }
  expect(cellOf(analysis, 'Site B').failover).toBeUndefined();
  expect(risksHeadlineOf(analysis)).toContain('A failover to the copies is manual, and loses work.');
});

const costOf = (scenario: Scenario, name: RateName) => {
  const [{ downtimeMs, lostData }] = planIn(createEngine(only(scenario, name, 1)).world)!.designs;
  return { downtimeMs, lostMs: (lostData / 3 / 60) * MINUTE };
};

it('given replicas without a network, then the administrator connects each after the failover, in Risks and in Options', () => {
  const vms = SAMPLE.vms.map((vm) => ({ ...vm, replica: { ...vm.replica!, connected: false } }));
  const cell = cellOf(singlesOf({ ...SAMPLE, vms }), 'Site A');
  expect(verdictLabel(cell)).toBe('Manual failover');
  expect(cell.steps.filter(({ name }) => name === 'reconnectVm')).toHaveLength(5);
  expect(costOf({ ...SAMPLE, vms }, 'sitePower').downtimeMs).toBeLessThan(15 * MINUTE);
});

it('given a host without a cluster and with replicas, then Risks fails over after the hour that Options counts', () => {
  const vms = SAMPLE.vms
    .slice(0, 1)
    .map((vm) => ({ ...vm, highlyAvailable: false, replica: { ...vm.replica!, to: 'B1' } }));
  const arrays = SAMPLE.arrays.map((it) => ({
    ...it,
    luns: it.luns.map((lun) => ({ ...lun, kind: 'plain' as const })),
  }));
  const scenario = {
    ...SAMPLE,
    services: [],
    clusters: [],
    hosts: SAMPLE.hosts.map((it) => ({
      ...it,
      os: '2022' as const,
      ...(it.name === 'B1' && { replicaServer: SAMPLE.clusters[1].replicaServer! }),
    })),
    arrays,
    vms,
  };
  const cell = cellOf(singlesOf(scenario), vms[0].on);
  expect([verdictLabel(cell), cell.failover?.afterMs]).toEqual(['Manual failover', HOUR]);
  expect(costOf(scenario, 'serverStops').downtimeMs / HOUR).toBeCloseTo(caseLossOf(cell).longestMs / HOUR, 1);
});

it('given a replica that lacks a disk, then its array is not survived, the disk is named first, and Options goes back to the backup', () => {
  const scenario = structuredClone(SAMPLE);
  const [vm] = scenario.vms;
  vm.disks = [{ type: 'fixed' }, { type: 'fixed', name: 'Data', sizeMB: 1_024 }];
  vm.replica!.excludedDisks = ['Data'];
  const analysis = singlesOf(scenario);
  // After a fire, the plan restores the whole machine instead.
  expect(cellOf(analysis, 'Site A').recovery!.machines[0]).toMatchObject({
    name: vm.name,
    lostWorkMs: 24 * HOUR,
  });
  const cell = cellOf(analysis, 'the array SAN-A');
  expect(verdictLabel(cell)).toBe('Disk lost');
  expect(caseCellText(cell).split('.')[0]).toContain(`loses the whole disk Data of ${vm.name}, and`);
  expect(risksHeadlineOf(analysis)).toMatch(/not survive .*SAN-A.* A failover loses the whole disk Data/);
  expect(costOf(scenario, 'sitePower').lostMs / HOUR).toBeCloseTo(12, 1);
});

it.each([
  ['synchronous', 0],
  ['asynchronous', 1],
  ['scheduled', 15 * MINUTE],
] as const)(
  'given %s array copies on 2008, then Risks and Options both fail over after the decision, and lose what the copies lack',
  (kind, minMs) => {
    const scenario = structuredClone(productDatacenter('two-sites'));
    Object.assign(scenario.arrays[0].replication!, { kind, intervalMinutes: 15 });
    const analysis = singlesOf(scenario);
    for (const [subject, name] of [
      ['Site A', 'sitePower'],
      [`the array ${scenario.arrays[0].name}`, 'arrayFails'],
    ] as const) {
      const [cell, { downtimeMs, lostMs }] = [cellOf(analysis, subject), costOf(scenario, name)];
      expect(verdictLabel(cell)).toBe('Manual failover');
      expect(cell.failover!.workLostMs).toBeGreaterThanOrEqual(minMs);
      expect([cell.failover!.workLostMs > 0, lostMs > 0]).toEqual([minMs > 0, minMs > 0]);
      // Ten minutes to decide, and five to make the copies writable.
      expect(downtimeMs).toBeGreaterThan(15 * MINUTE);
      expect(downtimeMs).toBeLessThanOrEqual(caseLossOf(cell).longestMs + MINUTE);
    }
  },
);

it.each([
  ['an array on 2012 R2', small('2012R2'), ['array', 'site']],
  ['a pool', poolScenario({ servers: 2 }), ['site']],
  ['2008 R2', small('2008R2'), []],
])(
  'given %s, then a replica is the fix for the loss of a site or an array, as far as it has them and its version allows',
  (_, scenario, kinds) => {
    const fixed = singlesOf(scenario).weakPoints.filter(({ remedy }) =>
      remedy!.found?.changes.some(({ kind }) => kind === 'replicaSite'),
    );
    expect(fixed.map(({ kind }) => kind)).toEqual(kinds);
  },
);

it('given the applied replica, then neither a site nor an array is a risk, and its price has the licenses and the link', () => {
  const before = small('2022');
  const { scenario, analysis } = withApplied(before, REPLICA);
  expect(analysis.weakPoints.filter(({ kind }) => kind === 'site' || kind === 'array')).toEqual([]);
  const [old, fixed] = [before, scenario].map((it) => planIn(createEngine(it).world)!.designs[0]);
  // One set of Standard covers the two replicas, and another the domain controller.
  expect(fixed.licenses - old.licenses).toBe(1_176 + 1_176);
  expect(fixed.running - old.running).toBeGreaterThan(3 * 12_000);
  expect(fixed.shape).toMatchObject({ sites: 2, replicaHosts: 1 });
});

it.each([
  [1, 32],
  [15, 48],
  [30, 96],
])(
  'given hosts of 128 threads and two machines that keep %i busy each, then the replica host has %i',
  (processors, threads) => {
    const file = small('2022');
    const hosts = file.hosts.map((host) => ({ ...host, logicalCpus: 128 }));
    const vms = file.vms.map((vm) => ({ ...vm, load: { processors } }));
    const fixed = applyChange({ ...file, hosts, vms }, { kind: 'replicaSite' }) as Scenario;
    expect(fixed.hosts.map(({ logicalCpus }) => logicalCpus)).toEqual([128, 128, threads]);
  },
);

it('given any datacenter from 2012 R2, then a replica site can be added, and all that must always hold does', () => {
  const changed = Array.from({ length: sampleSize(12, 300) }, (_, i) =>
    applyChange(randomScenario(`replica-site/${i}`), { kind: 'replicaSite' }),
  );
  const reasons = new Set(changed.flatMap((it) => ('reason' in it ? it.reason : [])));
  expect([...reasons]).toEqual([expect.stringContaining('needs Windows Server 2012 R2')]);
  const worlds = changed.flatMap((it) => ('reason' in it ? [] : createEngine(it).world));
  expect(worlds.length).toBeGreaterThan(0);
  expect(worlds.flatMap((world) => checkInvariants(world))).toEqual([]);
});

it.each(['sitePower', 'arrayFails', 'siteDestroyed'] as const)(
  'given replicas and the failure %s once a year, then Options counts the decision, the boot and half a cycle of work',
  (name) => {
    const [{ downtimeMs, lostData }] = planIn(createEngine(only(SAMPLE, name, 1)).world)!.designs;
    expect(downtimeMs / MINUTE).toSatisfy((minutes: number) => minutes > 10 && minutes < 14);
    // Half a cycle, and the transfer of a log, which takes less than a cycle.
    expect(lostData / 3 / 60).toSatisfy((minutes: number) => minutes >= 2.5 && minutes < 7.5);
  },
);

it('given replicas and four power losses a year at each site, then each year fails over every time, and no machine is stuck', () => {
  const scenario = only(SAMPLE, 'sitePower', 4);
  const base = atRest(createEngine({ ...scenario, money: { ...scenario.money, sitePowerMinutes: 600 } }));
  const years = [0, 1, 2].map((number) => playYear(base, { seed: 'replicas', number }));
  expect(years.map(({ deadlocks }) => deadlocks)).toEqual([0, 0, 0]);
  for (const { machineDowntimeMs, machineOutages, lostData } of years) {
    expect(machineDowntimeMs).toBeLessThanOrEqual(machineOutages * 14 * MINUTE);
    expect(lostData > 0).toBe(machineOutages > 0);
  }
  expect(Math.max(...years.map(({ machineOutages }) => machineOutages))).toBeGreaterThan(5);
});

it('given a destroyed site, then only the host with a replica is back within minutes, and is the rival only of two sites', () => {
  const scenario = { ...small('2022'), backupStores: [{ name: 'Backup', outside: true }] };
  const plan = planIn(createEngine(only(scenario, 'siteDestroyed', 1)).world)!;
  const [standby, replica] = [designIn(plan, 'standby'), designIn(plan, 'replica')];
  // A domain controller more, and no port for a second switch.
  expect(replica.hardware - standby.hardware).toBe(5_000 - 250);
  // The new hardware takes 240 h, and two small machines are restored within the hour.
  expect(Math.floor(standby.downtimeMs / HOUR)).toBe(240);
  expect(replica.running - standby.running).toBeGreaterThan(3 * 12_000);
  expect(replica.downtimeMs).toBeLessThan(15 * MINUTE);
  expect(plan.breakEvens[0].against).not.toBe('replica');
  expect(planIn(createEngine(only(SAMPLE, 'siteDestroyed', 1)).world)!.breakEvens[0].against).toBe('replica');
});

it('given a stretch cluster that takes over a lost site automatically, then only the other failovers are called manual', () => {
  expect(risksHeadlineOf(singlesOf(productDatacenter('four-in-two-sites')))).toContain(
    'Unless a whole site is lost, a failover to the copies is manual',
  );
});
