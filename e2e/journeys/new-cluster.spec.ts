/** Hosts, clusters and host groups are set up without a datacenter file. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';

test('given two added hosts, when they are validated and made a cluster, then it survives the loss of a node and a reload @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/hosts');
  await lab.pause();
  const dialog = page.getByRole('dialog');
  const inTree = (name: RegExp) => page.getByRole('treeitem', { name });

  await test.step('a host group gets two hosts like a node; a name that is taken is refused at its field', async () => {
    await lab.create('New host group…');
    await dialog.getByRole('textbox', { name: 'Name' }).fill('Branch');
    await page.keyboard.press('Enter');
    await inTree(/^Branch/).click();
    await lab.create('Add host…');
    const name = dialog.getByRole('textbox', { name: 'Name' });
    await name.fill('hvnode01');
    await name.press('Enter');
    await expect(name).toHaveAccessibleDescription(/A host already has the name HVNODE01/);
    await dialog.getByRole('combobox', { name: 'Like' }).selectOption('HVNODE04');
    await name.fill('BRANCH01');
    await name.press('Enter');
    await dialog.waitFor({ state: 'hidden' });
    // The next name is proposed from the hosts that the window shows.
    await lab.row('Hosts', 'BRANCH01').waitFor();
    await lab.create('Add host…');
    await dialog.getByRole('button', { name: 'Add BRANCH02' }).click();
    await expect(lab.row('Hosts', 'BRANCH02')).toBeVisible();
  });

  await test.step('validation comes first, and two nodes get a witness disk', async () => {
    await lab.create('Create cluster…');
    await expect(dialog.getByRole('region', { name: 'Validation' })).toContainText('suitable for clustering');
    await expect(dialog.getByRole('group', { name: 'Witness' })).toHaveAccessibleDescription(
      /^Node and Disk Majority: 2 of 3/,
    );
    await dialog.getByRole('button', { name: 'Create HVCLUSTER02' }).click();
    await dialog.waitFor({ state: 'hidden' });
    await lab.advance(90_000);
    await inTree(/^HVCLUSTER02/).click();
    await lab.openTab('Services and Applications');
    await expect(lab.details.getByRole('row', { name: /Disk HVCLUSTER02 Witness.*Online/ })).toBeVisible();
  });

  await test.step('the cluster keeps quorum without a node, also after a reload', async () => {
    await lab.select('Hosts', 'BRANCH01');
    await lab.act('Kill (power loss)…');
    await dialog.getByRole('button', { name: 'Kill BRANCH01' }).click();
    await dialog.waitFor({ state: 'hidden' });
    await lab.advance(30_000);
    await expect.poll(() => lab.cell('Hosts', 'BRANCH01', 'Status')).toBe('Not Responding');
    await page.reload();
    await lab.show('Overview');
    await expect(page.getByRole('button', { name: /^BRANCH02, Up/ })).toBeVisible();
  });
});
