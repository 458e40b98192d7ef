import { expect, it } from 'vitest';
import { roughText } from '../../domain/money/amount-text.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { clusterTable } from '../../domain/targets/cluster-text.ts';
import { recommend } from '../../domain/targets/recommend.ts';
import { PRESETS } from '../../domain/targets/targets.ts';
import { decisionOf } from '../../domain/targets/text.ts';
import { targetPageOf } from '../../domain/weak-points/page/target-page.ts';
import { sumOf } from '../../format/numbers.ts';
import { savedAtStart } from '../weak-points/job.ts';
import { csv, designOf, rvtools } from '../weak-points/testing/inventories.ts';
import { alike, measured } from '../weak-points/testing/measured.ts';
import { Comparison, tableIn } from './table.ts';

const WISHES = { targets: PRESETS.standard.targets, alreadyOwned: true };
const HOSTS = ['esx1', 'esx2', 'esx3'];

/** Three hosts of 16 cores and 128 GB at 40 %, each with one listed machine of 8 GB. */
const exported = (host: Record<string, number>, stopped = 0) => [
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

const priced = (scenario: Scenario) =>
  recommend(Comparison.of({ saved: savedAtStart(scenario) })!.table, WISHES);
const stayOf = async (files: string[]) => priced((await designOf(files)).scenario).columns[0];
const SUMS = { '# VMs': 3, '# vCPUs': 9, vRAM: 40_960 };

it('given hosts that tell the sums of missing machines, then the proposal covers them, with its margin and turning point', async () => {
  const { scenario, review } = await designOf(exported(SUMS));
  expect([review.size.running, review.size.runningMB, sumOf(scenario.vms, (it) => it.vcpus)]).toEqual([
    9,
    3 * 40_960,
    27,
  ]);
  expect(review.findings.flatMap(({ kind, code }) => (kind === 'contradiction' ? code : []))).toEqual([
    'estimated',
  ]);
  const result = recommend(tableIn(scenario)!, WISHES);
  expect(result.recommended!.design.caveats[0]).toMatch(/^The files lack 6 running machines/);
  expect(result.yours.design.clusters![0].margin).toEqual({
    memory: { share: expect.closeTo(120 / 256, 1) as number, isAssumed: true },
    processors: { share: expect.closeTo(0.6) as number, isAssumed: false },
  });
  expect(targetPageOf(result).sentence).toMatch(/meet all targets, with estimated sizes/);
  const free = priced({ ...scenario, money: { renewalQuote: 1 } }).columns[0].bill.total - 3;
  expect(decisionOf(result)!.detail).toContain(
    `less than ${roughText((result.recommended!.bill.total - free) / 3, result.currency)} a year`,
  );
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

it('given hosts with one socket, then VMware bills their cores; without the column, the guess is named', async () => {
  const [known, guessed] = [await stayOf(exported({ '# CPU': 1 })), await stayOf(exported({}))];
  expect([known, guessed].map(({ bill }) => bill.lines.at(-1)!.perYear)).toEqual([48 * 190, 96 * 190]);
  expect(guessed.design.caveats.join()).toMatch(/96 cores for 48.*we assume two/);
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
  const { columns } = recommend(tableIn((await designOf([vInfo, vHost, vDatastore])).scenario)!, WISHES);
  expect(
    columns.map(({ missed, bill }) => missed.length === 0 && bill.lines.some(({ key }) => key === 'storage')),
  ).toEqual([true, true, true]);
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
