/** The rules of a suggestion, on the clinic and on a company that leaves VMware. */
import type { Scenario, ScenarioLun } from '../../../simulation/domain/scenario.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { machineRows, hostRows, sheetOf, WIRING, optionsOf, optionAt, changesIn } from './testing/exports.ts';
import { designOf } from '../../risks/worker/testing/inventories.ts';
import { checked } from '../../../testing/datacenters/own-company.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { describe, it, expect } from 'vitest';
import { storesOf } from '../../../simulation/domain/backup/stores.ts';
import { billRowsOf } from '../../bill/model/entries.ts';
import { lineIn, memoryIn } from './testing/tables.ts';
import { roundedTimeText } from '../../../simulation/domain/targets/time-text.ts';
import { builtSetupOf } from './built.ts';
import type { PlanOption } from '../model/option.ts';
import { missedBy } from '../model/comparison.ts';
import { sum } from '../../../lib/format/numbers.ts';
import { comparisonFor } from './suggestions.ts';

const CLINIC: Scenario = { ...productDatacenter('clinic'), alreadyOwned: true };

/** Three hosts on VMware with vCenter, a NAS in the server room, and a practice that has no hosts. */
const onVmware = async (machines = 9): Promise<Scenario> => {
  const rows = machineRows(machines, 3, { Memory: 49_152 });
  const { scenario } = await designOf(
    [
      [...rows, { ...rows[0], VM: 'vcsa01', Memory: 16_384 }],
      hostRows(3),
      [{ Name: 'Main', 'HA enabled': 'True' }],
    ].map(sheetOf),
    WIRING,
  );
  const inMain = <Part>(part: Part) => ({ ...part, site: 'Main office' });
  return checked(
    toFile({
      ...scenario,
      sites: ['Main office', 'Practice'].map((name) => ({ name, fileServers: [] })),
      siteLinks: [{ name: 'WAN', between: ['Main office', 'Practice'], mbits: 200, km: 20 }],
      hosts: scenario.hosts.map(inMain),
      arrays: scenario.arrays.map(inMain),
      servers: scenario.servers!.map(inMain),
      backupStores: [inMain({ name: 'NAS' })],
      money: { ...scenario.money, renewalQuote: 24_000 },
      targets: { ...PRESETS.critical.targets, siteMinutes: 120 },
    }),
  );
};

describe('given a company on VMware with a second site', async () => {
  const today = await onVmware();
  const comparison = optionsOf(today);
  const [best, stay] = [comparison.recommended!, optionAt(comparison, 'stay')];

  it('then one suggestion buys memory, a replica host and a backup together, in the sites that there are', () => {
    expect(changesIn(best)).toEqual([
      'Move to Hyper-V on the same hosts, without vcsa01',
      'Add 512 GB to each of 3 hosts',
      'Take h2 out of the cluster, and move it to Practice',
      'Replicate 9 machines to h2',
      'Add a domain controller in Practice',
      'Add an immutable cloud backup',
    ]);
    expect([best.setup.sites, best.setup.siteLinks, storesOf(best.setup)[0]]).toEqual([
      today.sites,
      today.siteLinks,
      today.backupStores![0],
    ]);
    expect(best.conditions).toContain(
      'The link to Practice, 200 Mbit/s, can carry the changes of all machines.',
    );
  });

  it('then vCenter is neither moved nor replicated, and staying keeps it', () => {
    const migration = billRowsOf(best.bill).find(({ label }) => label.includes('Migration'))!;
    expect([best.setup.vms.length, migration.quantity, stay.setup.vms.length]).toEqual([9, 9, 10]);
  });

  it('then Today pays the quote, and staying the same price for each core', () => {
    const [now, later] = [comparison.options[0], stay].map(({ bill }) => lineIn(bill, 'subscription')!);
    expect([now.perYear, later.items[0].unitPrice]).toEqual([24_000, now.items[0].unitPrice]);
  });

  it('then a replica loses 30 s on Hyper-V, and 5 min on VMware', () => {
    expect(
      [best, stay].map(({ results }) => roundedTimeText(results.site!.cell.lostWorkMs!).replace(/\s/, ' ')),
    ).toEqual(['30 s', '5 min']);
  });

  it('when two small machines are added, before or after it is built, then the recommendation stays', () => {
    const grown = (setup: Scenario) => {
      const added = [1, 2].map((i) => ({
        ...setup.vms[i],
        name: `small${i}`,
        ramMB: 4_096,
        vcpus: 1,
        diskMB: 10_240,
        disks: undefined,
        replica: undefined,
      }));
      const luns = (all: ScenarioLun[]) =>
        all.map((it) =>
          added[0].luns.includes(it.name) || added[1].luns.includes(it.name)
            ? { ...it, sizeMB: it.sizeMB + 40_960 }
            : it,
        );
      return checked(
        toFile({
          ...setup,
          vms: [...setup.vms, ...added],
          arrays: setup.arrays.map((it) => ({
            ...it,
            capacityMB: it.capacityMB && it.capacityMB + 81_920,
            luns: luns(it.luns),
          })),
        }),
      );
    };
    expect(changesIn(optionsOf(grown(today), {}, true).recommended!)).toEqual(
      changesIn(best).map((it) => it.replace('9 machines', '11 machines')),
    );
    const later = optionsOf(grown(builtSetupOf(today, best, 'Before')), {}, true).recommended!;
    expect(
      later.sketch.sites.flatMap(({ hosts }) => hosts.filter(({ isNew, addedGB }) => isNew || addedGB > 0)),
    ).toEqual([]);
  });

  it('when the platform is kept, then all suggestions stay, and there is no column for staying', () => {
    const { options } = optionsOf(today, { keepsPlatform: true });
    expect([
      options.every(({ isOnVmware }) => isOnVmware),
      options.some(({ key }) => key === 'stay'),
    ]).toEqual([true, false]);
  });

  it('when the hosts are too old, then no suggestion keeps one, and all keep the array', () => {
    const oldHosts = today.hosts.map(({ name }) => name);
    const [now, ...suggested] = optionsOf(today, { proposal: { oldHosts } }).options;
    expect([now.breaches, suggested.length > 1]).toEqual([['oldHosts'], true]);
    for (const { setup } of suggested)
      expect([setup.hosts.filter(({ name }) => oldHosts.includes(name)), setup.arrays[0].name]).toEqual([
        [],
        today.arrays[0].name,
      ]);
  });
});

it('given any suggestion for the clinic, then it has a backup off site and one that ransomware cannot reach, and keeps its stores', () => {
  const suggested = optionsOf(CLINIC).options.slice(1);
  expect(suggested.length).toBeGreaterThan(0);
  for (const { setup } of suggested) {
    const stores = storesOf(setup).filter(({ runsMachines }) => runsMachines !== 'atProvider');
    expect([
      stores.some(({ outside }) => outside),
      stores.some(({ protection = 'online' }) => protection !== 'online'),
    ]).toEqual([true, true]);
    expect(stores.slice(0, CLINIC.backupStores!.length).map(({ name }) => name)).toEqual(
      CLINIC.backupStores!.map(({ name }) => name),
    );
  }
});

it('given nightly tapes of 2008 that lose too much, then they are written twice a day, and no further library is bought', () => {
  const { recommended } = optionsOf(productDatacenter('two-node'));
  expect([
    storesOf(recommended!.setup).map(({ everyHours }) => everyHours),
    lineIn(recommended!.bill, 'protection')!.items[0].quantity,
  ]).toEqual([[12], 1]);
});

it('given a sample whose everyday targets are all that it lacks, then the columns are one host, a cluster and a second site', () => {
  const { options } = optionsOf(productDatacenter('three-nodes'));
  const shapeOf = ({ key, setup }: PlanOption) => [
    key,
    setup.clusters.length,
    new Set(setup.hosts.map(({ site }) => site)).size,
  ];
  expect(options.slice(1).map(shapeOf)).toEqual([
    ['wayBack', 0, 1],
    ['all', 1, 1],
    ['critical', 1, 2],
  ]);
});

it('given a target that nothing meets, then the closest option meets all others, and none is recommended', () => {
  const { recommended, closest } = optionsOf(productDatacenter('three-nodes'), {
    targets: { ...PRESETS.standard.targets, attackMinutes: 60 },
  });
  expect([recommended, closest!.key, missedBy(closest!)]).toEqual([null, 'all', ['ransomware']]);
});

it('given more growth, then new hosts are larger', () => {
  const setup = productDatacenter('three-nodes');
  const [slow, fast] = [0, 50].map((growthPercent) =>
    sum(
      memoryIn(
        optionsOf({ ...setup, money: { ...setup.money, growthPercent } }, {}, true).recommended!.setup,
      ),
    ),
  );
  expect(fast).toBeGreaterThanOrEqual(2 * slow);
});

it('given no targets, then only Today is played, and nothing is recommended', () => {
  const { options, recommended, closest } = comparisonFor({ setup: productDatacenter('two-node') });
  expect([options.map(({ key }) => key), recommended, closest]).toEqual([['today'], null, null]);
});

it('given a store whose place is not entered, then a further backup settles the fire, and no second site is bought for that', () => {
  const setup = { ...productDatacenter('three-nodes'), backupStores: [{ name: 'Backup' }] };
  const { options, recommended } = optionsOf(setup);
  expect([options[0].results.site!.cell.verdict, recommended!.key, recommended!.sketch.sites.length]).toEqual(
    ['unknown', 'all', 1],
  );
});
