/** A cluster is built from bare hosts. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';

const [, SCRIPT] = /```powershell\n([^`]+)```/.exec(readFileSync('docs/building.md', 'utf8'))!;

const DESIGN = {
  '/hosts': 'name cluster lacks guestNetwork nics',
  '/storage/luns': 'name sizeMB kind witness cluster diskNumber volumeNumber vms',
  '/clusters': 'name nodes quorumModel volumes',
};

const designIn = (lab: Lab) =>
  Promise.all(
    Object.entries(DESIGN).map(async ([path, fields]) => {
      const { items } = await lab.read<{ items: Record<string, unknown>[] }>(path);
      return items.map((item) => fields.split(' ').map((field) => item[field]));
    }),
  );

test('given bare hosts, when a cluster is built on the screen, then it survives a host, and the script of the manual builds the same', async ({
  page,
  browser,
}) => {
  const lab = await Lab.open(page);
  await lab.openDatacenter('Bare hosts');
  await lab.pause();
  const dialog = page.getByRole('dialog');
  const steps = page.getByRole('region', { name: 'Build the cluster' });
  const take = async (name: string, fill?: () => Promise<unknown>) => {
    await steps.getByRole('button', { name }).click();
    await fill?.();
    await dialog.getByRole('button', { name: /^(Install|Create|Connect|Prepare|Present) / }).click();
    await dialog.waitFor({ state: 'hidden' });
  };

  await test.step('each host gets its features, its switch and two paths', async () => {
    for (const step of ['Install features', 'Create virtual switch', 'Connect iSCSI'])
      for (const host of ['HVNODE01', 'HVNODE02', 'HVNODE03']) await take(`${step}… ${host}`);
  });

  await test.step('two LUNs are created and formatted', async () => {
    for (const [name, size] of [
      ['Witness', '1'],
      ['Data', '1024'],
    ])
      await take('Create LUN', async () => {
        await dialog.getByLabel('Name').fill(name);
        await dialog.getByLabel('Size').fill(size);
      });
    await take('Prepare disk… Witness');
    await take('Prepare disk… Data');
  });

  await test.step('the cluster gets a witness, a shared volume and a machine', async () => {
    await take('Create cluster', () =>
      expect(dialog.getByRole('combobox', { name: 'Witness' })).toHaveValue('lun:1'),
    );
    await lab.advance(120_000);
    await take('Present LUN… Data');
    await steps.getByRole('button').click();
    const create = dialog.getByRole('button', { name: /^Create / });
    for (let next = 0; next < 3; next += 1) await dialog.getByRole('button', { name: 'Next' }).click();
    await create.click();
    await dialog.waitFor({ state: 'hidden' });
    await lab.advance(1_800_000);
    await expect(lab.available).toContainText(/1\sof\s1/);
  });
  const design = await designIn(lab);

  await test.step('the machine comes back after its host has lost power', async () => {
    await lab.killNode('HVNODE01');
    await lab.advance(60_000);
    await expect(lab.available).toContainText(/0\sof\s1/);
    await lab.advance(600_000);
    await expect(lab.available).toContainText(/1\sof\s1/);
  });

  await test.step('the script leads to the same design', async () => {
    const other = await Lab.another(await browser.newContext());
    await other.openDatacenter('Bare hosts');
    await other.pause();
    await other.page.keyboard.press('Alt+p');
    const command = other.page.getByRole('textbox', { name: 'Command' });
    await command.fill(SCRIPT);
    await command.press('Enter');
    // All steps before New-Cluster take no simulated time.
    const play = other.page.getByRole('button', { name: 'Play the simulation' });
    await play.waitFor();
    await other.setSpeed('max');
    await play.click();
    await expect(other.available).toContainText(/1\sof\s1/);
    expect(await designIn(other)).toEqual(design);
    await other.page.context().close();
  });
});
