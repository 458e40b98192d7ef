/** A cluster is built from bare hosts. */
import { readFileSync } from 'node:fs';
import { expect, test, type Locator } from '@playwright/test';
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

test('given bare hosts, when a cluster is built on the screen, then it survives a host, and the script of the manual builds the same @weekly', async ({
  page,
  browser,
}) => {
  const lab = await Lab.open(page);
  await lab.openDatacenter('Bare hosts');
  await lab.pause();
  const dialog = page.getByRole('dialog');
  const steps = page.getByRole('region', { name: 'Build the cluster' });
  let clicks = 0;
  const click = (control: Locator) => ((clicks += 1), control.click());
  const take = async (name: string, decision?: RegExp) => {
    await click(steps.getByRole('button', { name }));
    if (decision) await click(dialog.getByRole('radio', { name: decision }));
    await click(dialog.getByRole('button', { name: /^(Set up|Create|Format) / }));
    await dialog.waitFor({ state: 'hidden' });
  };

  await test.step('one dialog sets up all hosts, and one Undo takes that back', async () => {
    await take('Set up the hosts', /^One path/);
    await steps.getByRole('button', { name: 'Create the LUNs' }).waitFor();
    await page.keyboard.press('Control+z');
    clicks = 0;
    await take('Set up the hosts', /^Two paths/);
  });

  await test.step('the cluster gets its disks, a witness and a machine on a shared volume', async () => {
    await take('Create the LUNs');
    await take('Format the disks');
    await take('Create the cluster', /^Witness disk/);
    await steps.getByRole('button', { name: 'Skip the wait' }).click();
    await take('Add a virtual machine', /Cluster Shared Volume/);
    await lab.advance(1_800_000);
    await expect(lab.available).toContainText(/1\sof\s1/);
    expect(clicks).toBe(13);
  });
  const design = await designIn(lab);

  await test.step('the machine comes back after its host has lost power', async () => {
    const trials = page.getByRole('region', { name: 'Now break it' });
    await trials.getByRole('button', { name: 'Cut the power of HVNODE01' }).click();
    await trials.waitFor({ state: 'hidden' });
    await lab.advance(60_000);
    await expect(lab.available).toContainText(/0\sof\s1/);
    await lab.advance(600_000);
    await expect(lab.available).toContainText(/1\sof\s1/);
    await expect(trials).toContainText('Does the cluster keep quorum without a second node?');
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
