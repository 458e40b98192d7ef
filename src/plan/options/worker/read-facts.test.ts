/** What the files of an import say is what the options are planned for. */
import { expect, it } from 'vitest';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { designOf, csv } from '../../risks/worker/testing/inventories.ts';
import { answerableWithoutFiles } from './questions/without-files.ts';
import { usageOf } from './limits.ts';
import { hostRows, machineRows, sheetOf, WIRING, type Row, optionsOf } from './testing/exports.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { machinesIn } from '../../bill/worker/machines.ts';
import { worldOfSetup } from '../../bill/worker/biller.ts';
import { findingsOf } from '../../../simulation/domain/import/findings.ts';
import { bestIn } from '../model/comparison.ts';

const HA_ON = sheetOf([{ Name: 'Main', 'HA enabled': 'True' }]);

const imported = async (machines: Row[], hosts?: Row[], answers: Row = WIRING) =>
  (await designOf([sheetOf(machines), ...(hosts ? [sheetOf(hosts), HA_ON] : [])], answers)).scenario;

/** How busy the hosts are without one of them. */
const busyShareIn = (setup: Scenario): string =>
  usageOf({
    hosts: setup.hosts,
    machines: machinesIn(worldOfSetup(setup), findingsOf(setup)).flat(),
    os: '2025',
    spares: 1,
  }).load.toFixed(2);

const ownHosts = (own: Row): Row[] =>
  ['h0', 'h1', 'h2'].map((name) => ({
    'Host name': name,
    Cluster: 'Main',
    Sockets: 2,
    'RAM (GB)': 256,
    ...own,
  }));

it.each(['Peak CPU Load %', 'CPU % max', 'cpu_peak_pct', 'Max. processor usage', 'CPU usage P95'])(
  'given averages and the column %s, then nothing is signed until the user says which load counts',
  async (heading) => {
    const hosts = ownHosts({ Cores: 24, 'Avg CPU Load %': 10, [heading]: 60 });
    const loadWith = async (answer: Row) => {
      const scenario = await imported(machineRows(6, 3), hosts, { ...WIRING, ...answer });
      const isAsked = answerableWithoutFiles(scenario).some(
        ({ key, ifWrong }) => key === 'peak-load' && ifWrong,
      );
      return [busyShareIn(scenario), isAsked];
    };
    expect(await loadWith({})).toEqual(['0.15', true]);
    expect(await loadWith({ 'peak-load': 'peak' })).toEqual(['0.90', false]);
    expect(await loadWith({ 'peak-load': 'average' })).toEqual(['0.15', false]);
  },
);

// Two machines on each host of 24 cores at 2.5 GHz, which have 48 threads.
it.each<[string, Row]>([
  ['a share of their processors', { 'CPU usage %': 80 }],
  ['the column of vCenter', { 'Host CPU': '12 GHz' }],
  ['MHz', { 'CPU usage (MHz)': 12_000 }],
])('given machines that make their hosts 40 % busy, as %s, then no lower load counts', async (_, use) => {
  const machines = Array.from({ length: 6 }, (_, i) => ({
    Name: `srv${i}`,
    State: 'Powered On',
    Host: `h${i % 3}`,
    CPUs: 12,
    'RAM (GB)': 8,
    ...use,
  }));
  const loadWith = async (own: Row) => {
    const hosts = ownHosts({ Cores: 24, 'CPU model': 'Xeon Gold 6248 @ 2.50GHz', ...own });
    const { scenario, review } = await designOf([sheetOf(machines), sheetOf(hosts)], WIRING);
    return [busyShareIn(scenario), review.findings.some(({ code }) => code === 'load-differs')];
  };
  expect(await loadWith({})).toEqual(['0.60', false]);
  expect(await loadWith({ 'CPU usage %': 18 })).toEqual(['0.60', true]);
  expect(await loadWith({ 'CPU usage %': 50 })).toEqual(['0.75', false]);
});

it.each(['Cores each', 'Cœurs par processeur', 'Kerne je Sockel', 'cores_per_cpu'])(
  'given two sockets and 12 under %s, then a host has 24 cores',
  async (heading) => {
    const { inventory } = await designOf([sheetOf(machineRows(3, 3)), sheetOf(ownHosts({ [heading]: 12 }))]);
    expect(inventory.hosts.map(({ cores }) => cores)).toEqual([24, 24, 24]);
  },
);

it('given the Windows of the hosts, and states in an unknown language, then the one is read and the others are asked for', async () => {
  const machines = ['Käynnissä', 'Käynnissä', 'Sammutettu'].map((word, i) => ({
    Name: `srv${i}`,
    'RAM (GB)': 8,
    Host: `h${i}`,
    Power: word,
  }));
  const { scenario } = await designOf(
    [sheetOf(machines), sheetOf(ownHosts({ OS: 'Windows Server 2019 Datacenter' }))],
    { 'state Käynnissä': 'on', 'state Sammutettu': 'off' },
  );
  expect([scenario.clusters[0].os, ...scenario.vms.map(({ state }) => state)]).toEqual([
    '2019',
    'running',
    'running',
    'off',
  ]);
  expect(scenario.assumptions!.map(({ topic }) => topic)).not.toContain('power-state');
});

it('given two hosts at 70 % under headings of their own, then the one that is left would be 140 % busy', async () => {
  const hosts = ownHosts({ 'Physical cores': 24, 'ESXi version': '8.0.2', 'Avg. CPU load [%]': 70 }).slice(
    0,
    2,
  );
  expect(busyShareIn(await imported(machineRows(6, 2), hosts))).toBe('1.40');
});

it('given hosts that only the machines name, then the budget is that of the same list without them', async () => {
  const machines = machineRows(4, 4).map((row, i): Row => ({ ...row, Cluster: i < 2 ? 'East' : 'West' }));
  const [named, unnamed] = [
    await imported(machines),
    await imported(machines.map(({ Host: _Host, ...row }) => row)),
  ].map((it) => optionsOf(it, {}, true));
  expect([named.isAssumed, bestIn(named)!.bill.total]).toEqual([true, bestIn(unnamed)!.bill.total]);
});

it.each<[string, Row, Row]>([
  ['is 90 % busy', {}, { 'CPU usage %': 45 }],
  ['has 5 virtual processors a thread', { CPUs: 40 }, {}],
  ['needs 86 % of its memory', { Memory: 36_864 }, {}],
])(
  'given that after a failure an owned cluster %s, then the limit of a new one is only a condition',
  async (note, machine, host) => {
    const [{ results, conditions }] = optionsOf(
      await imported(machineRows(6, 2, machine), hostRows(2, host)),
      {},
      true,
    ).options;
    expect([results.host!.cell.verdict, conditions.join().replaceAll(/\s/g, ' ')]).toEqual([
      'met',
      expect.stringContaining(`Main ${note}.`),
    ]);
  },
);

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
  expect(bestIn(optionsOf(scenario, {}, true))!.conditions).toContainEqual(
    expect.stringMatching(/^The 6\smachines that the hosts count/),
  );
  expect(review.questions.find(({ key }) => key === 'estimated-machines')!.ifWrong).toBeDefined();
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

it('given a CPUUsage of 10 % on hosts with 40 processors, then each machine keeps 4 of them busy', async () => {
  const machines = csv(
    ['VMName', 'ComputerName', 'State', 'ProcessorCount', 'MemoryAssigned', 'CPUUsage'],
    ...['HV1', 'HV2'].map((host) => [`on-${host}`, host, 'Running', 8, 2 ** 33, 10]),
  );
  const { scenario } = await designOf([
    machines,
    csv(
      ['ComputerName', 'LogicalProcessorCount', 'MemoryCapacity'],
      ['HV1', 40, 2 ** 36],
      ['HV2', 40, 2 ** 36],
    ),
  ]);
  expect(scenario.vms.map(({ load }) => load?.processors)).toEqual([4, 4]);
});
