/** The price of a remedy is the difference that Cost shows once it is applied. */
import { expect, it } from 'vitest';
import { changeValue } from '../domain/money/change-value.ts';
import { RATE_NAMES } from '../domain/money/rates.ts';
import { CHANGE_KINDS, CHANGES, type Change, type ChangeKind } from '../domain/runs/changes.ts';
import type { Scenario } from '../domain/scenario.ts';
import { MINUTE } from '../domain/units.ts';
import { createEngine } from '../engine/engine.ts';
import { pricesAtRest, planIn } from '../runs/designs/averages/plan.ts';
import { revised } from '../runs/weak-points/fixes.ts';
import { applyChange } from '../runs/what-if/changes/apply.ts';
import { poolScenario } from './pool-files.ts';
import { productDatacenter } from './product-datacenters.ts';

const PLAYED = ['serverStops', 'switchFails'];
const money = Object.fromEntries(
  RATE_NAMES.flatMap((name) => (PLAYED.includes(name) ? [] : [[`${name}PerYear`, 0]])),
);

const TWO = productDatacenter('two-node');

/** Two nodes with one of everything, and with the worst settings. */
const WEAK: Scenario = {
  ...TWO,
  networks: [...TWO.networks, { name: 'iSCSI', role: 0, subnet: '10.99.0.0/24', purpose: 'storage' }],
  hosts: TWO.hosts.map((host, i) => ({
    ...host,
    install: i === 0 ? 'Core' : 'Full',
    fabric: 'iscsi-1g',
    cpu: { ...host.cpu, family: i === 0 ? 'Xeon 5400' : 'Xeon 5300' },
    nics: [
      ...['parent', 'heartbeat', 'guest'].map((purpose) => ({
        ...host.nics.find((nic) => nic.purpose === purpose)!,
        team: null,
      })),
      { name: 'iSCSI', purpose: 'storage', network: 'iSCSI' },
    ],
  })),
  arrays: TWO.arrays.map((array) => ({ ...array, controllers: 1, raid: 'RAID-5' })),
  clusters: TWO.clusters.map((cluster) => ({ ...cluster, quorumModel: 'DO' })),
  servers: [{ name: 'DC1', roles: ['directory', 'dns'], vm: null, reachableAtMs: 0 }],
  vms: TWO.vms.map((vm, i) => ({
    ...vm,
    guest: 'windows-2008-core',
    autoStart: i > 0,
    offlineAction: 'shutDown',
    possibleOwners: i === 1 ? [vm.on] : [],
    ...(i === 2 && { highlyAvailable: false, preferredOwners: [], antiAffinity: [] }),
    ...(i === 3 && { disks: [{ type: 'dynamic', usedMB: 512 }] }),
  })),
} as Scenario;

const SCHEDULED = productDatacenter('four-in-two-sites');
for (const { replication } of SCHEDULED.arrays) if (replication) replication.kind = 'scheduled';

const DATACENTERS = [
  WEAK,
  applyChange(WEAK, { kind: 'noWitness', name: WEAK.clusters[0].name }) as Scenario,
  poolScenario({ servers: 2 }),
  poolScenario({ servers: 4, volumes: [{ gb: 1_000, resiliency: 'twoWayMirror' }] }),
  poolScenario({ servers: 3 }),
  ...['cloud-witness', 'r2-shared-volumes', 'two-sites', 'vmware-beside-hyper-v', 'replica'].map((name) =>
    productDatacenter(name),
  ),
  SCHEDULED,
].map((scenario) => ({ ...scenario, money }));

/** The first datacenter and object to which a kind of change applies. */
const caseOf = (kind: ChangeKind) => {
  const { of } = CHANGES[kind];
  for (const before of DATACENTERS)
    for (const { name } of of === null ? [{ name: undefined }] : before[of]) {
      const after = applyChange(before, { kind, name });
      if (!('reason' in after)) return { before, after };
    }
  throw new Error(`No datacenter takes ${kind}.`);
};

const once = <T>(costOf: (scenario: Scenario) => T) => {
  const known = new Map<Scenario, T>();
  return (scenario: Scenario): T =>
    known.get(scenario) ?? known.set(scenario, costOf(scenario)).get(scenario)!;
};

const own = once((scenario) => pricesAtRest(createEngine(scenario).world)!);
const shown = once((scenario) => planIn(createEngine(scenario).world)!.designs[0]);

const valueOf = (before: Scenario, change: Change) =>
  changeValue(own(before), own(applyChange(before, change) as Scenario), [change]);

const differenceOf = (before: Scenario, after: Scenario) => ({
  price: shown(after).price - shown(before).price,
});

it.each(CHANGE_KINDS)('given the change %s, then its price is the difference that Cost shows', (kind) => {
  const { before, after } = caseOf(kind);
  expect(changeValue(own(before), own(after), [])).toMatchObject(differenceOf(before, after));
});

it('given the fixes of an import, then they are priced alike: memory by the GB, and a second path by the port', () => {
  const [{ clusters, hosts }] = DATACENTERS;
  const evidence = {
    topic: 'one-path' as const,
    cluster: clusters[0].name,
    hosts: [hosts[0].name],
    count: 1,
  };
  const before = { ...DATACENTERS[0], evidence: [evidence] };
  const fixes = [
    { kind: 'mend', evidence },
    { kind: 'memory', cluster: clusters[0].name, gigabytes: hosts[0].ramMB / 1_024 + 8 },
  ] as const;
  const afters = fixes.map(
    (fix) => revised(before, { repairs: false, changes: [], fixes: [fix] }) as Scenario,
  );
  for (const after of afters)
    expect(changeValue(own(before), own(after), [])).toMatchObject(differenceOf(before, after));
  expect(afters.map((after) => changeValue(own(before), own(after), []).purchase)).toEqual([100, 2 * 8 * 60]);
});

it.each([
  ['secondSwitch', 'iSCSI', 450 + 2 * 100],
  ['secondPath', undefined, 450 + 2 * 100],
  ['secondNetwork', WEAK.clusters[0].name, 450 + 2 * 100],
  ['teamedAdapters', undefined, 2 * 100],
  ['secondController', WEAK.arrays[0].name, 18_000 / 4],
  ['secondDomainController', undefined, 4_000 + 999],
  ['nodeVotes', WEAK.clusters[0].name, 0],
] as const)('given one of everything, then %s (%s) takes $%d to buy', (kind, name, purchase) =>
  expect(valueOf(DATACENTERS[0], { kind, name })).toMatchObject({ purchase, caveats: [] }),
);

it('given one storage switch, then a second one saves its failures, and costs support, rack space and power besides', () => {
  const [before, change] = [DATACENTERS[0], { kind: 'secondSwitch', name: 'iSCSI' } as const];
  const { price } = valueOf(before, change);
  const savedMs = shown(before).downtimeMs - shown(applyChange(before, change) as Scenario).downtimeMs;
  // Each of the three years is rounded to whole dollars.
  expect(Math.abs(price - (650 + 3 * (65 + 300 + 50 * 8.76 * 0.1032 * 2)))).toBeLessThan(3);
  expect(savedMs / MINUTE).toBeCloseTo(0.03 * 230, 0);
});

it('given a quote, then the price of more hardware says that the quote hides it', () =>
  expect(
    valueOf({ ...DATACENTERS[0], money: { ...money, quote: 50_000 } }, { kind: 'teamedAdapters' }),
  ).toMatchObject({
    purchase: 0,
    caveats: [expect.stringMatching(/^Your quote/)],
  }));
