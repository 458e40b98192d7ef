import { expect, it } from 'vitest';
import { keyedRandomSequence } from '../../../simulation/engine/kernel/random.ts';
import { csv, designOf } from './testing/inventories.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import type { Cell } from '../../../lib/tables/sheet.ts';
import { wholeSheet, type Values } from '../../import/inventory/forms/testing/whole-sheets.ts';

const HOSTS = ['a', 'b', 'c'];

/** Six machines, of which the first four run. */
const exported = (more: Partial<Record<'vHost' | 'vDisk', Values>> = {}) => {
  const machines = Array.from({ length: 6 }, (_, i) => ({
    VM: `app${i}`,
    'VM ID': `vm-${i}`,
    Powerstate: i < 4 ? 'poweredOn' : 'poweredOff',
    Memory: 4_096,
    Cluster: 'Main',
    Host: HOSTS[i % 3],
    Path: `[store${i % 2}] app${i}/disk.vmdk`,
  }));
  const hosts = HOSTS.map((Host, i) => ({
    Host,
    Cluster: 'Main',
    '# Memory': 65_536,
    'CPU Model': `Intel(R) Xeon(R) Gold ${i ? 5218 : 6338} CPU`,
    ...more.vHost,
  }));
  return {
    vInfo: wholeSheet('vInfo', machines),
    vHost: wholeSheet('vHost', hosts),
    vCPU: wholeSheet('vCPU', machines),
    vDisk: wholeSheet('vDisk', machines.with(0, { ...machines[0], ...more.vDisk })),
  };
};

const without = (rows: Cell[][], headings: readonly Cell[]): Cell[][] =>
  rows.map((row) => row.filter((_, i) => !headings.includes(rows[0][i])));

const importOf = async (sheets: Cell[][][], answers = {}) => {
  const { scenario, review } = await designOf(
    sheets.map((rows) => csv(...rows)),
    answers,
  );
  const isVmware = scenario.evidence!.some(({ topic }) => topic === 'vmware');
  return { scenario, isVmware, running: review.size.running, asked: review.questions.map(({ key }) => key) };
};

it.each(Array.from({ length: sampleSize(12, 400) }, (_, i) => `columns-${i}`))(
  'given an export that lacks the columns of %s, then its platform and its running machines stay, or are asked for',
  async (seed) => {
    const draw = keyedRandomSequence(seed, 'columns', 'test');
    const { vInfo, vHost, vCPU, vDisk } = exported();
    const sheets = [vInfo, vHost, ...[vCPU, vDisk].filter(() => draw() < 0.5)].map((rows) =>
      without(
        rows,
        // Without these two, the file is refused.
        rows[0].filter((heading) => heading !== 'VM' && heading !== 'Memory' && draw() < 0.3),
      ),
    );
    const { isVmware, running, asked } = await importOf(sheets);
    expect([isVmware || asked.includes('platform'), running === 4 || asked.includes('power')]).toEqual([
      true,
      true,
    ]);
  },
);

it.each(['vCPU', 'vDisk'] as const)(
  'given vInfo without power state, cluster and host, then %s supplies them',
  async (name) => {
    const sheets = exported();
    const { scenario, running } = await importOf([
      without(sheets.vInfo, ['Powerstate', 'Cluster', 'Host']),
      sheets.vHost,
      sheets[name],
    ]);
    expect([running, scenario.vms.map(({ on }) => on)]).toEqual([4, [...HOSTS, ...HOSTS]]);
  },
);

it.each([
  [['Name', 'Cluster', '# Cores', 'Memory', 'ESX Version'], 'VMware ESXi 8.0.3'],
  [['Name', 'Cluster', 'Cores', 'Memory', 'Rack'], 'R4'],
])('given hosts under the headings %j beside vInfo, then they run VMware', async (headings, last) => {
  const hosts = [headings, ...HOSTS.map((name) => [name, 'Main', '32', '262144', last])];
  const { isVmware, asked } = await importOf([hosts, exported().vInfo]);
  expect([isVmware, asked.includes('platform')]).toEqual([true, false]);
});

it('given a plain list with hosts, then the platform is asked for, and the answer counts', async () => {
  const list = [['Name', 'Memory (GB)', 'Host'], ...HOSTS.map((host) => [`on-${host}`, '8', host])];
  const [open, answered] = [await importOf([list]), await importOf([list], { platform: 'vmware' })];
  expect([open.asked.includes('platform'), open.isVmware, answered.isVmware]).toEqual([true, false, true]);
});

it.each([
  ['intel-skylake', true],
  ['', false],
])('given the EVC mode "%s", then machines use processor compatibility: %s', async (mode, isOn) => {
  const { scenario } = await importOf(Object.values(exported({ vHost: { 'Current EVC': mode } })));
  expect(new Set(scenario.vms.map((vm) => vm.cpuCompatibility === true))).toEqual(new Set([isOn]));
  expect(scenario.assumptions!.some(({ topic }) => topic === 'processors')).toBe(!isOn);
});

it('given a raw device mapping, then its machine is recorded', async () => {
  const { scenario } = await importOf(Object.values(exported({ vDisk: { Raw: 'True' } })));
  expect(scenario.assumptions).toContainEqual({ topic: 'raw-disks', vms: ['app0'] });
});

it.each([
  [['Fast', 'Fast'], 1],
  [['Fast', 'Large'], 2],
])('given two datastores on the models %j, then there are %i arrays', async (models, count) => {
  const paths = models.map((Model, i) => ({
    Host: 'a',
    Datastore: `store${i}`,
    Model,
    'Path 1 state': 'active',
    'Path 2 state': 'active',
  }));
  const { scenario } = await importOf([...Object.values(exported()), wholeSheet('vMultiPath', paths)]);
  expect(scenario.arrays).toHaveLength(count);
});
