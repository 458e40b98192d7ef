/** Values decide a column where they leave no doubt, and keep unlikely columns from being offered. */
import { expect, it } from 'vitest';
import { offeredColumnsIn } from '../review-text.ts';
import { readInventory } from './read-inventory.ts';
import { read } from './testing/read.ts';

const listOf = (columns: Record<string, readonly (string | number)[]>): string =>
  [
    ['Name', 'RAM GB', ...Object.keys(columns)],
    ...['a', 'b', 'c'].map((name, i) => [name, 8, ...Object.values(columns).map((cells) => cells[i])]),
  ]
    .map((cells) => cells.join(';'))
    .join('\n');

const SWITCHED = ['ON', 'OFF', 'ON'];
const SYSTEMS = ['Microsoft Windows Server 2019 (64-bit)', 'Red Hat Enterprise Linux 9', 'Ubuntu 22.04'];

it.each([
  ['Power Stats', SWITCHED, true],
  ['Estado', ['running', 'stopped', 'running'], true],
  ['Field 7', ['poweredOn', 'poweredOff', 'poweredOn'], true],
  ['Firewall', SWITCHED, false],
  ['Power saving', SWITCHED, false],
  ['Status of backup', SWITCHED, false],
  ['Power supplies', [2, 1, 2], false],
])('given %s with %j, then it is the power state: %s', async (heading, cells, isState) => {
  const { machines } = await read(listOf({ [heading]: cells }));
  expect(machines.map(({ power }) => power)).toEqual(isState ? ['on', 'off', 'on'] : [null, null, null]);
});

it.each([
  ['OS according to the VM spec', SYSTEMS, true],
  ['Plattform', SYSTEMS, true],
  ['Target platform', SYSTEMS, false],
  ['Host platform', SYSTEMS, false],
  ['Purpose', ['Windows updates', 'Mail', 'Linux builds'], false],
])('given %s with %j, then it is the operating system: %s', async (heading, cells, isSystem) => {
  const { machines } = await read(listOf({ [heading]: cells }));
  expect(machines.map(({ system }) => system)).toEqual(isSystem ? cells : [null, null, null]);
});

it('given a column that its values decide, when the user chooses none, then it is not read', async () => {
  const content = new Blob([listOf({ 'Power Stats': SWITCHED })]);
  const { machines } = await readInventory([
    { name: 'list', content, choices: { 0: { columns: { power: null } } } },
  ]);
  expect(machines.map(({ power }) => power)).toEqual([null, null, null]);
});

it('given columns about other things, then only the likely ones are offered', async () => {
  const { files } = await read(
    listOf({
      vCPU: [2, 2, 4],
      'Disk GB': [40, 50, 60],
      nic_1g: [2, 4, 2],
      Uplinks: [2, 4, 2],
      'MAC address': ['00:50:56:aa:00:01', '00:50:56:aa:00:02', '00:50:56:aa:00:03'],
      Hardware: ['00:50:56:aa:00:01', '00:50:56:aa:00:02', '00:50:56:aa:00:03'],
      Owner: ['Sales', 'Sales', 'Legal'],
      'RAM usage %': [70, 45, 80],
      Mirrors: [1, 0, 1],
      Platform: ['VMware', 'Hyper-V', 'VMware'],
      Last: [35, 12, 60],
      'Lives at': ['oak', 'elm', 'oak'],
    }),
  );
  expect(offeredColumnsIn(files[0].tables[0])).toEqual([
    'Host: perhaps N (Lives at)',
    'Cluster: perhaps N (Lives at)',
    'Processor use: perhaps M (Last)',
  ]);
});
