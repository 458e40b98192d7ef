import { withBackupOutside } from '../../../testing/datacenters/backup-outside.ts';
import { expect, it } from 'vitest';
import { recommend } from '../model/recommend.ts';
import { replacesHosts } from '../model/table.ts';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { keyedRandomSequence } from '../../../simulation/engine/kernel/random.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { checkedCounter } from '../../../testing/checked-cases.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { designOf } from '../../risks/worker/testing/inventories.ts';
import { alike, measured } from '../../risks/worker/testing/measured.ts';
import { designTableIn } from './table.ts';
import { listedIn, pricedIn } from './testing/tables.ts';
import { orderIn, proposalFor } from './testing/exports.ts';

const COMMON_SIZES_GB = [128, 192, 256, 384, 512, 768, 1_024];

const playedFrom = async (clusters: Parameters<typeof measured>[0]) =>
  designTableIn((await designOf(measured(clusters))).scenario)!;

const estateOf = (seed: string) => {
  const draw = keyedRandomSequence(seed, 'own hosts', 'test');
  const pick = <T>(...all: T[]): T => all[Math.floor(draw() * all.length)];
  const shape = {
    hosts: pick(3, 4, 5),
    each: pick(2, 3),
    size: pick(8, 20, 30),
    cpu: pick(5, 12, 25),
    used: 50,
  };
  const [cluster, cores] = [{ ...alike(shape), isVsan: pick(false, true) }, pick(16, 16, 24, 32)];
  for (const host of cluster.hosts) host.cores = cores;
  return { ...shape, cores, cluster };
};

const SEEDS = Array.from({ length: sampleSize(1, 30) }, (_, i) => `own-hosts-${i + 1}`);
const countSubsets = checkedCounter('subsets that were priced', { tests: SEEDS.length, min: 2 });

it.each(SEEDS)(
  'given the export of %s, then no hosts are bought where some of the owned ones, with more memory, do for less',
  async (seed) => {
    const { cluster, hosts, each, size, cpu, cores } = estateOf(seed);
    const table = await playedFrom([cluster]);
    const [presets, guests] = [Object.values(PRESETS), hosts * each];

    // New hosts that an owned one could stand in for never win, on either platform.
    for (const { targets } of presets)
      for (const stays of [true, false]) {
        const [{ design }] = recommend(table, { targets, alreadyOwned: true })
          .all.filter(({ key, missed }) => (key === 'stay') === stays && missed.length === 0)
          .toSorted((a, b) => a.bill.total - b.bill.total);
        expect(
          replacesHosts(design.source) && design.clusters![0].hosts[0].cores === cores,
          `design ${design.id}`,
        ).toBe(false);
      }

    let priced = 0;
    // Each subset is written as an export of its own. The drives of vSAN allow no fewer than three hosts.
    for (let kept = cluster.isVsan ? 3 : 2; kept < hosts; kept += 1) {
      const gb = COMMON_SIZES_GB.find((it) => guests * (size + 1) <= 0.8 * (kept - 1) * (it - 4))!;
      if (cpu * hosts >= 75 * (kept - 1)) continue;
      const subset = cluster.hosts.slice(0, kept).map((host, i) => ({
        ...host,
        size: gb,
        cpu: (cpu * hosts) / kept,
        guests: Array.from({ length: Math.ceil((guests - i) / kept) }, () => size),
      }));
      const { scenario } = await designOf(measured([{ ...cluster, hosts: subset }]));
      const [moving, staying] = pricedIn(scenario).designs;
      // Memory costs $8 a gigabyte, and retiring a host four hours at $65.
      const price =
        Math.min(moving.bills.owned.total, staying.bills.owned.total) +
        8 * kept * (gb - 128) +
        260 * (hosts - kept);
      for (const { targets } of [PRESETS.basic, PRESETS.standard])
        expect(
          recommend(table, { targets, alreadyOwned: true }).recommended!.bill.total,
          `${kept} hosts`,
        ).toBeLessThanOrEqual(price + 3);
      priced += 1;
    }
    countSubsets(priced);
  },
);

it('given hosts of two sizes, then the small one is retired, and only the memory that the others lack is bought', async () => {
  const cluster = alike({ hosts: 3, each: 2, size: 40, cpu: 10, used: 50 });
  for (const host of cluster.hosts.slice(1)) host.size = 256;
  const { scenario } = await designOf(measured([cluster]));
  const { bills, caveats } = listedIn(scenario).designs.find(({ keeps }) => keeps?.hosts === 2)!;
  expect(bills.owned.lines.find(({ key }) => key === 'hosts')!.now).toBe(2 * (384 - 256) * 8);
  expect(caveats).toContain('We retire main1.');
});

it('given a branch host and the targets Basic, then it stays, and no host is bought', async () => {
  const shape = { each: 2, size: 30, cpu: 10, used: 50 };
  const { scenario } = await designOf(
    measured([alike({ ...shape, hosts: 3 }), alike({ ...shape, name: 'Branch', hosts: 1 })]),
  );
  const { design, bill } = (
    await proposalFor(withBackupOutside(scenario), { targets: PRESETS.basic.targets, keepsStorage: false })
  ).recommended!;
  expect(design.rebuilt).toMatchObject({ kept: 2, added: 0 });
  // The main host gets 128 GB. Both leave the array, and get a mirrored pair of drives.
  expect(sumOf(bill.lines, ({ key, now }) => (key === 'hosts' ? now : 0))).toBe(128 * 8 + 2 * 2_000);
});

it('given two nodes on an array, then its unknown support is no reason to give it up, and the order upgrades their old ESXi', async () => {
  const { scenario } = await designOf(measured([alike({ hosts: 2, each: 1, size: 4, cpu: 10, used: 10 })]));
  const result = await proposalFor({ ...scenario, money: { renewalQuote: 1_000 } }, { keepsStorage: false });
  const { design, bill } = result.recommended!;
  const supportIn = ({ lines }: typeof bill) => lines.find(({ key }) => key === 'support')!.perYear;
  const { lines } = design.bills.bought;
  const array = lines.find(({ key }) => key === 'storage')!.now;
  expect(design.source.kind).toBe('open');
  expect(supportIn(bill)).toBeLessThanOrEqual(supportIn(design.bills.bought) - array / 10);
  expect(orderIn(result)).toContain('Pay for: Upgrade of 2 hosts to a supported version');
});

it.each([
  [300, true],
  [450, false],
])(
  'given 8 TB of vSAN on four hosts, and four machines of %i GB, then three hosts do: %s',
  async (size, isEnough) => {
    const cluster = { ...alike({ hosts: 4, each: 1, size: 4, cpu: 10, used: 10 }), isVsan: true };
    const { scenario } = await designOf(measured([cluster]), { 'disk-size': size });
    // 4 × 454 GB × 1.25 × 3 copies are more than the 6 TB of three hosts.
    expect(listedIn(scenario).designs.some(({ keeps }) => keeps?.hosts === 3)).toBe(isEnough);
  },
);

it.each([
  [300, 0],
  [450, 4],
  [1_500, 8],
])(
  'given 8 TB of vSAN on four hosts, and four machines of %i GB, then moving buys %i drives, and staying none',
  async (size, drives) => {
    const cluster = { ...alike({ hosts: 4, each: 1, size: 4, cpu: 10, used: 10 }), isVsan: true };
    const { scenario } = await designOf(measured([cluster]), { 'disk-size': size });
    // 4 × 454 GB × 1.25 × 3 copies and a reserve of 2 TB are 8.7 TB. With 1,500 GB it is 24 TB.
    const [moving, staying] = pricedIn(scenario).designs.map(
      ({ bills }) => bills.owned.lines.find(({ key }) => key === 'storage')?.now ?? 0,
    );
    expect([moving, staying]).toEqual([1_000 * drives, 0]);
  },
);
