import { expect, it } from 'vitest';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { clusterTable } from '../model/cluster-text.ts';
import { bestOf, recommend } from '../model/recommend.ts';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { decisionOf, costVerdictOf } from '../model/text.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { csv, designOf, rvtools } from '../../risks/worker/testing/inventories.ts';
import { alike, measured } from '../../risks/worker/testing/measured.ts';
import { designTableIn } from './table.ts';
import { listedIn, pricedIn, playedIn } from './testing/tables.ts';
import { otherPlatform } from '../model/platforms.ts';
import { aboutRenewal } from './questions/renewal.ts';
import { proposalFor } from './testing/exports.ts';

const WISHES = { targets: PRESETS.standard.targets, alreadyOwned: true, keepsStorage: false };
const HOSTS = ['esx1', 'esx2', 'esx3'];

/** Three hosts of 16 cores and 128 GB at 40 %, each with one listed machine of 8 GB. */
const exported = (host: Record<string, number | string>, stopped = 0) => [
  csv(
    ['VM', 'Powerstate', 'CPUs', 'Memory', 'Cluster', 'Host'],
    ...HOSTS.map((name) => [`on-${name}`, 'poweredOn', 2, 8_192, 'Main', name]),
    ...Array.from({ length: stopped }, (_, i) => [`off${i}`, 'poweredOff', 2, 8_192, 'Main', 'esx1']),
  ),
  csv(
    ['Host', 'Cluster', '# Cores', '# Memory', 'CPU usage %', ...Object.keys(host)],
    ...HOSTS.map((name) => [name, 'Main', 16, 131_072, 40, ...Object.values(host)]),
  ),
];

const priced = (scenario: Scenario) => recommend(pricedIn(scenario), WISHES);
const stayOf = async (files: string[]) =>
  priced((await designOf(files)).scenario).all.find(({ key }) => key === 'stay')!;
const SUMS = { '# VMs': 3, '# vCPUs': 9, vRAM: 40_960 };

it('given hosts that report the sums of missing machines, then the proposal covers them, with its margin', async () => {
  const { scenario, review } = await designOf(exported(SUMS));
  expect([review.size.running, review.size.runningMB, sumOf(scenario.vms, (it) => it.vcpus)]).toEqual([
    9,
    3 * 40_960,
    27,
  ]);
  expect(review.findings.flatMap(({ kind, code }) => (kind === 'contradiction' ? code : []))).toEqual([
    'estimated',
  ]);
  const result = await proposalFor(scenario, WISHES);
  expect(result.recommended!.design.caveats[0]).toMatch(
    /^The files list 3\smachines, and the hosts count 6 more/,
  );
  expect(decisionOf(result)!.headline).toMatch(/^Budget only\./);
  expect(costVerdictOf(result).headline).toMatch(/^So far, /);
  expect(review.questions.find(({ key }) => key === 'estimated-machines')!.ifWrong).toBeDefined();
  expect(result.yours.design.clusters![0].margin).toEqual({
    memory: { share: expect.closeTo(120 / 256, 1) as number, isAssumed: true },
    processors: { share: expect.closeTo(0.6) as number, isAssumed: false },
  });
});

it.each([
  ['the user leaves them out', SUMS, 'omit'],
  ['the sums leave them no memory', { ...SUMS, vRAM: 8_192 }, 'estimate'],
])(
  'given that %s, then missing machines stay missing, and the margin is unknown',
  async (_, sums, unlisted) => {
    const { machines, yours } = priced((await designOf(exported(sums), { unlisted })).scenario);
    expect([machines, yours.design.clusters![0].margin!.memory.share]).toEqual([3, null]);
  },
);

it('given hosts with one socket, then VMware bills their cores; without the column, the sockets can be entered', async () => {
  const [known, guessed] = [await stayOf(exported({ '# CPU': 1 })), await stayOf(exported({}))];
  const { scenario } = await designOf(exported({}), { 'sockets cluster Main': 1 });
  const entered = priced(scenario).all.find(({ design }) => design.id === 'yours-vmware')!;
  expect([known, guessed, entered].map(({ bill }) => bill.lines.at(-1)!.perYear)).toEqual([
    48 * 190,
    96 * 190,
    48 * 190,
  ]);
});

it('given stopped machines, then they cost no administration or power', async () => {
  const [few, many] = [await stayOf(exported({})), await stayOf(exported({}, 20))].map(
    ({ bill }) => bill.lines.find(({ key }) => key === 'running')!.perYear,
  );
  expect(many).toBe(few);
});

it('given one host with local disks, then every design that meets the targets buys shared storage', async () => {
  const { vInfo, vHost, vDatastore } = rvtools({
    hosts: ['esx1'],
    hostSize: 64,
    guests: [{ name: 'app', host: 'esx1', size: 8 }],
  });
  const { columns } = await proposalFor((await designOf([vInfo, vHost, vDatastore])).scenario, WISHES);
  expect(
    columns.map(({ missed, bill }) => missed.length === 0 && bill.lines.some(({ key }) => key === 'storage')),
  ).toEqual([true, true, true]);
  expect(columns[1].design.caveats.join()).not.toContain('our shared storage');
});

it('given more clusters than rows, then the fullest is named, and the rows add up', async () => {
  const clusters = [10, 40, 20].map((cpu) =>
    alike({ name: `At${cpu}x`, hosts: 2, each: 1, size: 8, cpu, used: 10 }),
  );
  const result = priced((await designOf(measured(clusters))).scenario);
  const { rows } = clusterTable(result.yours, result, 2);
  expect(rows.map(({ label }) => label)).toEqual(['At40x', '2 more', 'Shared parts', 'Total']);
  const [one, more, shared, total] = rows.map(({ cells }) => Number(cells[3].replaceAll(/\D/g, '')));
  expect(one + more + shared).toBe(total);
});

const cluster = (hosts: number, each: number, size: number) =>
  alike({ hosts, each, size, cpu: 10, used: 10 });
const listedFrom = async (files: string[]) => recommend(listedIn((await designOf(files)).scenario), WISHES);
const decidedFrom = async (files: string[]) => proposalFor((await designOf(files)).scenario, WISHES);
const playedFrom = async (files: string[], isWanted: Parameters<typeof playedIn>[1]) =>
  recommend(playedIn((await designOf(files)).scenario, isWanted), WISHES);

it.each([
  [1, 'Windows Server and System Center Standard, 2×16 cores', 2 * (1_176 + 1_455)],
  [2, 'Windows Server and System Center Standard, 4×16 cores', 4 * (1_176 + 1_455)],
  [3, 'Windows Server Standard, 6×16 cores; System Center Datacenter, 2×16 cores', 6 * 1_176 + 2 * 3_968],
  [8, 'Windows Server and System Center Datacenter, 2×16 cores', 2 * (6_771 + 3_968)],
])('given two hosts with %i machines each, then the bill orders %s', async (each, label, now) => {
  const { yours } = priced((await designOf(measured([cluster(2, each, 4)]))).scenario);
  expect(yours.bill.lines.find(({ key }) => key === 'licenses')).toMatchObject({ label, now });
});

it.each([
  [
    'a dead path',
    /Repair first: a has a/,
    // Staying on VMware meets the targets only with the repair.
    [false, true, false],
    Object.values(
      rvtools({
        hosts: ['a', 'b'],
        hostSize: 64,
        guests: [{ name: 'app', host: 'a', size: 8 }],
        deadPathOn: 'a',
      }),
    ),
  ],
  [
    'an old ESXi',
    /End of support for ESXi 7/,
    [true, false, false],
    exported({ 'ESX Version': 'VMware ESXi 7.0.3 build-1' }),
  ],
  [
    'more hosts than needed',
    /renew \d\d cores instead of 192/,
    [true, false, false],
    measured([cluster(6, 1, 4)]),
  ],
])('given %s, then the columns that it affects say so', async (_, caveat, affected, files) => {
  const { columns, all } = await decidedFrom(files);
  const staying = bestOf(all.filter(({ key, design }) => key === 'stay' && design.source.kind !== 'new'))!;
  expect(columns.with(0, staying).map(({ design }) => caveat.test(design.caveats.join()))).toEqual(affected);
});

it('given a local machine beside shared storage, then both platforms buy a mirrored pair of drives', async () => {
  const guests = [
    { name: 'app', host: 'a', size: 8, on: ['own'] },
    { name: 'web', host: 'b', size: 8 },
  ];
  const { scenario } = await designOf(
    Object.values(rvtools({ hosts: ['a', 'b'], hostSize: 64, guests, stores: { own: ['a'] } })),
  );
  const { all } = recommend(listedIn(scenario), WISHES);
  const fixed = all.filter(({ design }) => design.purchase === 'shared storage');
  expect(fixed.map(({ bill }) => bill.lines.find(({ key }) => key === 'storage')?.now)).toEqual([
    2_000, 2_000,
  ]);
});

it('given 900 GB of machines, then two new hosts have the next common size above 900 / 0.8', async () => {
  const { columns } = await decidedFrom(measured([cluster(9, 1, 100)]));
  expect(columns[2].design.clusters![0]).toMatchObject({
    replaces: 9,
    hosts: [{ ramGB: 1_536 }, { ramGB: 1_536 }],
  });
});

it.each([
  [33, 192],
  [39, 256],
  [70, 384],
])(
  'given two hosts of 128 GB with four machines of %i GB, then they are upgraded to %i GB',
  async (size, ramGB) => {
    const { fixed } = await decidedFrom(measured([cluster(2, 2, size)]));
    expect(fixed!.design.clusters![0].hosts).toMatchObject([{ ramGB }, { ramGB }]);
  },
);

it('given new vSAN hosts with 32 cores for 8 TB of disks, then 28 TiB of drives less the included 8 are billed', async () => {
  const { all } = priced((await designOf(measured([cluster(2, 1, 4)]), { 'disk-size': 4_000 })).scenario);
  const { bill } = all.find(({ key, design }) => key === 'stay' && design.shape.storage === 'pool')!;
  expect(bill.lines.at(-1)!.perYear).toBe((32 + 20) * 190);
});

it('given 336 GB on six hosts of 128 GB, then five are kept, as four would be 88 % full, or two with 512 GB', async () => {
  const { all } = await listedFrom(measured([cluster(6, 4, 14)]));
  const sizes = all.flatMap(({ key, design }) =>
    key === 'stay' && design.keeps && design.shape.sites === 1
      ? [design.clusters![0].hosts.map(({ ramGB }) => ramGB)]
      : [],
  );
  expect(sizes).toEqual([
    [128, 128, 128, 128, 128],
    [512, 512],
  ]);
});

it('given a list without hosts, then the paper buys those that the import proposes', async () => {
  const result = await decidedFrom([
    csv(['VM', 'Powerstate', 'CPUs', 'Memory'], ['app', 'poweredOn', 2, 8_192]),
  ]);
  const chosen = { ...result, columns: [result.yours], recommended: result.yours };
  expect(decisionOf(chosen)!.headline).toMatch(/^Budget only. Buy 2.hosts/);
  // The usual disk of 40 GB, the memory, and a quarter more.
  expect(result.yours.bill.lines[1].label).toMatch(/^1.array for 60.GB/);
});

it('given cheaper hosts whose failure the files leave open, then no others are bought, and the gap is named', async () => {
  const { scenario } = await designOf(measured([cluster(2, 1, 4)]));
  const evidence = [...scenario.evidence!, { topic: 'rules' as const, cluster: 'Main' }];
  const { recommended, closest } = recommend(designTableIn({ ...scenario, evidence })!, WISHES);
  expect([recommended, closest!.design.source.kind]).toEqual([null, 'open']);
  expect(closest!.design.caveats[0]).toMatch(/cannot be judged: a cluster rule/);
});

it('given that one of three listed machines runs Windows, then so do two of six estimated ones', async () => {
  const listed = csv(
    ['VM', 'Powerstate', 'CPUs', 'Memory', 'Cluster', 'Host', 'OS according to the configuration file'],
    ...HOSTS.map((name, i) => [
      `on-${name}`,
      'poweredOn',
      2,
      8_192,
      'Main',
      name,
      i ? 'Ubuntu Linux' : 'Microsoft Windows Server 2019',
    ]),
  );
  const { scenario } = await designOf([listed, exported(SUMS)[1]]);
  expect(scenario.vms.filter(({ guest }) => guest.startsWith('windows'))).toHaveLength(1 + 2);
});

it('given new hosts, then both platforms pay for retiring three hosts and an array, and for moving three machines', async () => {
  const { all } = priced((await designOf(exported({}))).scenario);
  const work = ['pool', 'pool-vmware'].map((id) =>
    all
      .find(({ design }) => design.id === id)!
      .bill.lines.flatMap(({ key, now }) => (key === 'setup' || key === 'retiring' ? now / 65 : [])),
  );
  expect(work).toEqual([
    [24 + 3 * 4, 4 * 4],
    [24 + 3, 4 * 4],
  ]);
});

it('given ESXi hosts without a cluster, then staying pays for their cores', async () => {
  const { bill } = await stayOf(exported({ '# CPU': 1 }).map((text) => text.replaceAll('Main', '')));
  expect(bill.lines.at(-1)!.perYear).toBe(48 * 190);
});

it('given a full cluster, and platforms 1 % apart, then the paper names the shortage and asks for a quote', async () => {
  const result = await playedFrom(measured([cluster(2, 2, 39)]), () => true);
  const best = result.recommended!;
  otherPlatform(best, result)!.bill.total = 1.01 * best.bill.total;
  const { detail } = decisionOf(result)!;
  expect(aboutRenewal(result, []).question!.fact.key).toBe('renewal');
  expect(detail).toMatch(/would save .* a host failure would stop .* because the other nodes lack memory/);
});

it('given a replica site, then it loses 30 s of work on Hyper-V, and 5 min on VMware', async () => {
  const { all } = await playedFrom(measured([cluster(2, 1, 4)]), ({ id }) => id.startsWith('pool-replica'));
  const lost = ['pool-replica', 'pool-replica-vmware'].map(
    (id) => all.find(({ design }) => design.id === id)!.cells.site!.lostWorkMs / 1_000,
  );
  // The last log also takes a moment to arrive.
  expect(lost.map((seconds) => Math.floor(seconds / 5) * 5)).toEqual([30, 300]);
});

it('given 180 GB on three hosts of 128 GB, then two with 256 GB can free the third for a replica site', async () => {
  const { all } = await playedFrom(measured([cluster(3, 2, 30)]), ({ keeps }) => keeps?.moved === 1);
  const { bill, missed } = all.find(({ design }) => design.keeps?.moved === 1)!;
  expect(missed).toEqual([]);
  // The memory of three hosts, and a mirrored pair of drives for the replicas.
  expect(bill.lines.find(({ key }) => key === 'hosts')!.now).toBe(3 * 128 * 8 + 2_000);
  expect(bill.lines.flatMap(({ items }) => items).filter(({ quantity }) => quantity < 0)).toEqual([]);
});
