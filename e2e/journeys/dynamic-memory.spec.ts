/** Dynamic Memory of 2008 R2, as its machine and its host show it, and as it is changed while the machine runs. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { sample } from '../datacenters.ts';

type Machines = { items: { id: string; name: string }[] };
type Memory = { assignedMB: number; demandMB: number; status: string };

test('given a machine with Dynamic Memory, when its buffer is made larger, then it has more at once @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/virtual-machines');
  await lab.runFile(sample('r2-shared-volumes'), 1_000);
  const { items } = await lab.read<Machines>('/virtual-machines');
  const { id } = items.find(({ name }) => name === 'R2-WEB01')!;
  const memory = () => lab.read<Memory>(`/virtual-machines/${id}/memory`);
  const before = await memory();
  expect(before.assignedMB).toBe(Math.ceil(before.demandMB * 1.2));

  await lab.select('Virtual Machines', 'R2-WEB01');
  await lab.openTab('Properties');
  const block = lab.details.locator('section, div', {
    has: page.getByRole('heading', { name: 'Dynamic Memory' }),
  });
  const shown = (mb: number) => `${(mb / 1_024).toFixed(1)} GB`;
  await expect(block.last()).toContainText(`Assigned Memory${shown(before.assignedMB)}`);
  await expect(block.last()).toContainText(`Memory Demand${shown(before.demandMB)}`);

  await lab.actIn('Settings', 'Change memory…');
  const dialog = page.getByRole('dialog', { name: 'Change memory' });
  await expect(dialog.getByLabel('Maximum RAM')).toHaveValue('4096');
  await dialog.getByLabel('Memory', { exact: true }).fill('2048');
  await dialog.locator('[type=submit]').click();
  await expect(dialog).toContainText(
    'R2-WEB01 is Running. Until the virtual machine is stopped, only the memory buffer and memory weight',
  );
  await dialog.getByLabel('Memory', { exact: true }).fill('1024');
  await dialog.getByLabel('Memory buffer').fill('100');
  await dialog.locator('[type=submit]').click();
  await dialog.waitFor({ state: 'hidden' });

  const after = await memory();
  expect(after).toEqual({ ...before, assignedMB: before.demandMB * 2 });
  await expect(block.last()).toContainText(`Assigned Memory${shown(after.assignedMB)}`);

  await lab.show('Hosts');
  await lab.select('Hosts', 'R2NODE01');
  await lab.openTab('Virtual Machines');
  const row = lab.details.getByRole('row', { name: /^R2-WEB01/ });
  await expect(row).toContainText(shown(after.assignedMB));
  await expect(row).toContainText('OK');
});
