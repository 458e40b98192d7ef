import { withBackupOutside } from '../../../testing/datacenters/backup-outside.ts';
import { expect, it } from 'vitest';
import { clusterTable } from '../model/cluster-text.ts';
import { quotableOrderIn } from '../model/quote.ts';
import { recommend } from '../model/recommend.ts';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { HOUR } from '../../../simulation/domain/units.ts';
import type { DesignCandidate } from '../model/table.ts';
import { csv, designOf } from '../../risks/worker/testing/inventories.ts';
import { pricedIn, playedIn } from './testing/tables.ts';
import { sum } from '../../../lib/format/numbers.ts';
import { columnStatusText } from '../model/text.ts';
import { answerableWithoutFiles } from './questions/without-files.ts';
import { askedKeys, withQuestions, hostRows, orderIn, sheetOf, proposalFor } from './testing/exports.ts';

const [HOSTS, GB] = [['HV1', 'HV2'], 2 ** 30];
const WISHES = { targets: PRESETS.standard.targets, alreadyOwned: true };

/** Get-VM tells no disk sizes, and Get-VMHost no cores. */
const exported = (path: string, isClustered = 'False') => [
  csv(
    ['VMName', 'ComputerName', 'State', 'ProcessorCount', 'MemoryAssigned', 'IsClustered', 'Path'],
    ...HOSTS.map((host) => [`on-${host}`, host, 'Running', 2, 8 * GB, isClustered, path]),
  ),
  csv(
    ['ComputerName', 'LogicalProcessorCount', 'MemoryCapacity'],
    ...HOSTS.map((host) => [host, 40, 64 * GB]),
  ),
];

it('given single hosts with their own drives, then they own no array, and a loss goes back to the backup', async () => {
  const { scenario } = await designOf(exported('D:\\VMs'));
  const result = await proposalFor(withBackupOutside(scenario));
  const { yours, recommended } = result;
  expect(yours.design.outcomes.array).toMatchObject({
    // The other host has room, so the restore waits for no disks: only 2 h to assess, and 4 h for the backup server.
    downtimeMs: expect.toSatisfy((ms: number) => ms > 6 * HOUR && ms < 6.5 * HOUR) as number,
    assumed: ['firstRestoreHours'],
    lostWorkMs: 24 * HOUR,
    machines: 1,
  });
  expect(orderIn(result)).toEqual([
    'Keep: our 2 hosts',
    'Buy: 8 drives of 0.96 TB',
    'Buy: 4 ports',
    expect.stringMatching(/^Buy: Windows Server Datacenter/),
    'Build: a cluster for the machines of HV1 and HV2',
  ]);
  expect(columnStatusText(recommended!, result)).toBe('Cheapest so far');
  expect(result.columns.filter(({ bill }) => bill.total === recommended!.bill.total)).toEqual([recommended]);
  expect(yours.design.caveats.join()).not.toMatch(/array/);
  expect(answerableWithoutFiles(scenario).find(({ key }) => key === 'disk-size')!.question).toMatch(
    /2.machines.*40\sGB/,
  );
});

it('given machines on a share and an entered disk size, then they have that size, and no local disks', async () => {
  const { scenario } = await designOf(exported('\\\\files\\VMs'), { 'disk-size': 500 });
  expect(scenario.vms.map(({ diskMB }) => diskMB)).toEqual([512_000, 512_000]);
  expect(scenario.arrays.map(({ name }) => name)).toEqual(['ARRAY1']);
});

it('given the memory and threads of hosts, then only their cores are marked as assumed', async () => {
  const { scenario } = await designOf(exported('C:\\ClusterStorage\\Volume1', 'True'));
  const result = recommend(pricedIn(scenario), WISHES);
  expect(clusterTable(result.yours, result).rows[0].cells[1]).toMatch(/^2 × ~20 cores, 64\sGB$/);
});

const isReplicated = ({ source, shape }: DesignCandidate) => source.kind === 'fixed' && shape.sites === 2;

it('given single hosts that get a replica site, then a lost host is failed over after an hour, to a host of a common size', async () => {
  const { scenario } = await designOf(exported('D:\\VMs'));
  const { outcomes, bills } = playedIn(scenario, isReplicated).designs.find(isReplicated)!;
  expect(outcomes.host!.downtimeMs! / HOUR).toBeCloseTo(1, 0);
  expect(bills.owned.lines[0].label).toContain(' 64 GB');
});

it('given a CPUUsage of 10 % on hosts with 40 processors, then each machine keeps 4 of them busy', async () => {
  const machines = csv(
    ['VMName', 'ComputerName', 'State', 'ProcessorCount', 'MemoryAssigned', 'CPUUsage'],
    ...HOSTS.map((host) => [`on-${host}`, host, 'Running', 8, 8 * GB, 10]),
  );
  const { scenario } = await designOf([machines, exported('')[1]]);
  expect(scenario.vms.map(({ load }) => load?.processors)).toEqual([4, 4]);
});

it.each([
  { sizes: [64, 64], each: 8, after: [64, 64], added: 'drives' },
  { sizes: [64, 64], each: 40, after: [128, 128], added: 'memory and drives' },
  { sizes: [64, 256], each: 60, after: [192, 256], added: 'memory and drives' },
  { sizes: [96, 96, 96], each: 40, after: [96, 96, 96], added: 'drives' },
])(
  'given single hosts of $sizes GB that run $each GB each, then their cluster buys $added, and no host',
  async ({ sizes, each, after, added }) => {
    const { scenario } = await designOf([
      csv(
        ['VMName', 'ComputerName', 'State', 'ProcessorCount', 'MemoryAssigned', 'IsClustered'],
        ...sizes.map((_, i) => [`vm${i}`, `HV${i}`, 'Running', 2, each * GB, 'False']),
      ),
      csv(
        ['ComputerName', 'LogicalProcessorCount', 'MemoryCapacity'],
        ...sizes.map((size, i) => [`HV${i}`, 32, (size - 0.375) * GB]),
      ),
    ]);
    const table = playedIn(scenario, ({ source, shape }) => source.kind === 'fixed' && shape.sites === 1);
    const { design, bill, missed } = recommend(table, WISHES).all.find(
      ({ name }) => name === 'Yours, clustered',
    )!;
    expect([missed, design.purchase, design.clusters![0].hosts.map(({ ramGB }) => ramGB)]).toEqual([
      [],
      added,
      after,
    ]);
    const paid = ['hosts', 'storage', 'retiring'].map(
      (key) => bill.lines.find((it) => it.key === key)?.now ?? 0,
    );
    expect(paid).toEqual([8 * (sum(after) - sum(sizes)), 4 * sizes.length * 250, 0]);
  },
);

it('given single hosts of unknown size, then every price is only a budget', async () => {
  const { scenario } = await designOf([exported('D:\\VMs')[0]]);
  expect(scenario.name).toBe('HV1 and HV2');
  expect(askedKeys(await withQuestions(scenario))).toContain('host-size');
});

it('given only the functional level of 2016, then its end of support comes first', async () => {
  const level = csv(['Name', 'DynamicQuorum', 'ClusterFunctionalLevel'], ['East', 1, 9]);
  const { scenario } = await designOf([...exported('C:\\ClusterStorage\\Volume1', 'True'), level]);
  expect(pricedIn(scenario).designs[0].caveats[0]).toMatch(/Server.2016.*2027/);
});

it('given thin disks and desktops, then each replica host has the same space, and only servers are licensed', async () => {
  const systems = [
    'Microsoft Windows XP',
    'Microsoft Windows Vista',
    'Windows 10 LTSC 2019',
    'windows7Server64Guest',
  ];
  const { scenario } = await designOf([
    csv(
      [
        'VM',
        'Powerstate',
        'CPUs',
        'Memory',
        'Provisioned MiB',
        'In Use MiB',
        'OS according to the configuration file',
        'Host',
      ],
      ...systems.map((system, i) => [`vm${i}`, 'poweredOn', 2, 4_096, 512_000, 102_400, system, `h${i % 2}`]),
    ),
    sheetOf(hostRows(2, { 'CPU usage %': 2 })),
  ]);
  const isCopied = ({ hasCluster, shape }: DesignCandidate) => hasCluster && Boolean(shape.replicaHosts);
  const copied = playedIn(scenario, isCopied).designs.filter(isCopied);
  expect(scenario.vms.filter(({ guest }) => guest.startsWith('windows-20'))).toHaveLength(1);
  expect(copied.map(({ source }) => source.kind)).toContain('fixed');
  for (const { equipment, outcomes } of copied) {
    expect(equipment).toMatch(/local disks for 520\sGB/);
    expect(outcomes.site!.downtimeMs).toBeLessThan(HOUR);
  }
});

it.each([true, false])(
  'given a quote for the order, and owned is %s, then that is due, plus the work',
  async (alreadyOwned) => {
    const { scenario } = await designOf(exported('D:\\VMs'));
    const resultAt = (quote: number) => proposalFor({ ...scenario, money: { quote } }, { alreadyOwned });
    const listed = await resultAt(0);
    const [before, { bill }] = [
      listed.recommended!.bill,
      (await resultAt(28_001 * quotableOrderIn(listed)!.factor)).recommended!,
    ];
    const work = before.lines.find(({ key }) => key === 'setup')!.now;
    expect([bill.now, bill.listed]).toEqual([28_001 + work, before.now - work]);
    // A discount on new parts does not lower the support of owned ones.
    expect(bill.perYear === before.perYear).toBe(alreadyOwned);
  },
);
