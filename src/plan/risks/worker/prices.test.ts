/** The price of a remedy is the difference that Options shows once it is applied. */
import { expect, it } from 'vitest';
import {
  CHANGE_KINDS,
  CHANGES,
  type Change,
  type ChangeKind,
  PROTECTION_KINDS,
} from '../../../simulation/domain/replay/changes.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { poolScenario } from '../../../testing/datacenters/pool-files.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { revised } from './fixes.ts';
import { savedAtStart } from './job.ts';
import { applyChange } from '../../../simulation/what-if/changes/apply.ts';
import { pricesOf } from './prices.ts';
import { boughtNew } from '../../options/worker/testing/tables.ts';
import { Biller } from '../../bill/worker/biller.ts';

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
];

/** The first datacenter and object to which a kind of change applies. */
const caseOf = (kind: ChangeKind) => {
  const { of } = CHANGES[kind];
  for (const before of DATACENTERS)
    for (const { name } of of === null ? [{ name: undefined }] : before[of]) {
      const after = applyChange(before, { kind, name });
      if (!('reason' in after)) return { before, after, change: { kind, name } };
    }
  throw new Error(`No datacenter takes ${kind}.`);
};

const valueOf = (before: Scenario, fixCandidate: Partial<FixCandidate>, alreadyOwned = false) =>
  pricesOf({
    job: { saved: savedAtStart(before) },
    trials: [{ repairs: false, changes: [], ...fixCandidate }],
    alreadyOwned,
  })[0]!;

const differenceOf = (before: Scenario, after: Scenario) => {
  const [old, fixed] = [before, after].map(boughtNew);
  return { price: fixed.total - old.total, purchase: fixed.now - old.now };
};

// Backups and replicas have prices of their own.
const BILLED = CHANGE_KINDS.filter((kind) => !PROTECTION_KINDS.some((it) => it === kind));

it.each(BILLED.filter((kind) => kind !== 'newestVersion'))(
  'given the change %s, then its price is the difference that Options shows',
  (kind) => {
    const { before, after, change } = caseOf(kind);
    expect(valueOf(before, { changes: [change] }).price).toBe(differenceOf(before, after).price);
  },
);

it('given a version with another price list, then the gap between the lists is not the price of the upgrade', () => {
  const { before, after, change } = caseOf('newestVersion');
  expect(differenceOf(before, after).price).not.toBe(0);
  expect(valueOf(before, { changes: [change] })).toMatchObject({
    price: 0,
    caveats: ['The upgrade itself is not included.'],
  });
});

it('given the fixes of an import, then they are priced alike: memory by the GB, and a second path by the port', () => {
  const [{ clusters, hosts }] = DATACENTERS;
  const evidence = {
    topic: 'one-path' as const,
    cluster: clusters[0].name,
    hosts: [hosts[0].name],
    count: 1,
  };
  const before = { ...WEAK, evidence: [evidence] };
  const fixes = [
    { kind: 'mend', evidence },
    { kind: 'memory', cluster: clusters[0].name, gigabytes: hosts[0].ramMB / 1_024 + 8 },
  ] as const;
  const shown = fixes.map((fix) =>
    differenceOf(before, revised(before, { repairs: false, changes: [], fixes: [fix] }) as Scenario),
  );
  expect(fixes.map((fix) => valueOf(before, { fixes: [fix] }).price)).toEqual(
    shown.map(({ price }) => price),
  );
  expect(shown.map(({ purchase }) => purchase)).toEqual([100, 2 * 8 * 60]);
});

it.each([
  ['secondSwitch', 'iSCSI', 450 + 2 * 100],
  ['secondPath', undefined, 450 + 2 * 100],
  ['secondNetwork', WEAK.clusters[0].name, 450 + 2 * 100],
  ['teamedAdapters', undefined, 2 * 100],
  ['secondController', WEAK.arrays[0].name, 18_000 / 4],
  ['secondDomainController', undefined, 4_000 + 999],
  ['nodeVotes', WEAK.clusters[0].name, 0],
] as const)(
  'given one of everything, then %s (%s) takes $%d to buy, and an owner pays the same',
  (kind, name, purchase) => {
    const change: Change = { kind, name };
    const shown = differenceOf(WEAK, applyChange(WEAK, change) as Scenario);
    expect(shown.purchase).toBe(purchase);
    expect(valueOf(WEAK, { changes: [change] }, true)).toMatchObject({ price: shown.price, caveats: [] });
  },
);

it('given one storage switch, then a second one costs support, rack space and power besides', () => {
  const { price } = valueOf(WEAK, { changes: [{ kind: 'secondSwitch', name: 'iSCSI' }] });
  // Each of the three years is rounded to whole dollars.
  expect(Math.abs(price - (650 + 3 * (65 + 300 + 50 * 8.76 * 0.1032 * 2)))).toBeLessThan(3);
});

it('given a quote of half the list price, then two ports and their support cost half', () => {
  const money = { ...WEAK.money, quote: new Biller(WEAK).baseline.listPrice / 2 };
  const { price } = valueOf({ ...WEAK, money }, { changes: [{ kind: 'teamedAdapters' }] });
  expect(Math.abs(price - (2 * 100 * (1 + 3 * 0.1)) / 2)).toBeLessThan(4);
});
