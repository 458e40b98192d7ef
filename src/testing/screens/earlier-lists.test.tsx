/** Addresses, stored columns and exported lists of Hosts, Virtual Machines and Storage, as they were at ede2f365. */
import { fireEvent, screen } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { writeStored } from '../../console/ui/stored.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';
import { beginHistory } from './history.ts';
import { readText } from './reading.ts';
import { openWindow, setUpPage } from './window.tsx';

setUpPage();

const open = async (address: string) =>
  openWindow((await beginHistory(productDatacenter('two-node'), address)).worker, `#/${address}`);

it.each([
  ['hosts?selected=host:1&tab=overview', 'Shutdown timeout'],
  ['virtual-machines?selected=vm:1&tab=overview', 'MAC address'],
  ['virtual-machines?selected=vm:1&tab=integration', 'Integration components of'],
  ['storage?selected=lun:2&tab=overview', 'Reservation'],
])('given the address %s, then it still shows "%s"', async (address, text) => {
  const window = await open(address);
  expect(readText()).toContain(text);
  window.close();
});

it('given stored columns, then those that were ticked or sort the list are shown, and a hidden one is not', async () => {
  const key = 'failover-lab.grid.hosts';
  writeStored(key, {
    hidden: ['cpu'],
    pinned: ['name', 'node'],
    sort: { column: 'vms', descending: true },
    sizing: {},
    groupBy: null,
  });
  const window = await open('hosts');
  const shown = screen.getAllByRole('columnheader').map(({ dataset }) => dataset.column);
  window.close();
  writeStored(key, null);
  expect(shown).toEqual(['name', 'status', 'node', 'vms', 'model', 'paths', 'disks', 'blocks']);
});

it.each([
  [
    'hosts',
    'Name,Host Status,Node State,Job Status,Host Cluster,VMs,CPU Average,Used Memory,Available Memory,Total Memory,Processors,Installation',
  ],
  [
    'virtual-machines',
    'Name,Status,Host,CPU Average,Memory,Application,Activity,Operating System,Job Status,Down Since,Owner Node,Processors,LUN,Downtime',
  ],
  ['storage', 'LUN,State,Owner,Used By,Use,Used,Size,Free,Paths,Array,Mount,Access'],
])('given a copy of the list of %s, then its columns have their titles and places', async (view, titles) => {
  const write = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  const window = await open(view);
  fireEvent.keyDown(screen.getByRole('grid'), { key: 'c', ctrlKey: true });
  await expect.poll(() => write.mock.lastCall?.[0].split('\r\n')[0].split('\t').join()).toBe(titles);
  window.close();
});
