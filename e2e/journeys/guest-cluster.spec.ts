/** A guest cluster is built and failed over without a datacenter file. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';

test('given two database servers, when they are made a guest cluster, then the application survives the loss of its host and a reload @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/virtual-machines');
  await lab.pause();
  const dialog = page.getByRole('dialog');
  const create = async (other: string) => {
    await dialog.getByRole('combobox', { name: 'Nodes 2' }).selectOption(other);
    await dialog.getByRole('button', { name: `Create a guest cluster of VM-SQL01 and ${other}` }).click();
  };

  await test.step('a web server is not offered as a node, and the other database server is accepted', async () => {
    await lab.select('Virtual Machines', 'VM-SQL01');
    await lab.actIn('More actions', 'Create guest cluster…');
    await dialog.getByRole('textbox', { name: 'Name' }).fill('SQLCLUSTER');
    await dialog.getByRole('combobox', { name: 'Type' }).selectOption('sql-server-fci');
    await expect(dialog.getByRole('option', { name: /^(VM-WEB01|VM-LNX01|LUN-)/ })).toHaveCount(0);
    await create('VM-SQL02');
    await dialog.waitFor({ state: 'hidden' });
    await lab.advance(60_000);
    await lab.openTab('Properties');
    await expect(lab.details).toContainText('active on VM-SQL01');
  });

  await test.step('the application fails over when the host of the active node dies', async () => {
    await lab.killNode(await lab.cell('Virtual Machines', 'VM-SQL01', 'Host'));
    await lab.advance(60_000);
    await page.reload();
    await lab.show('Virtual Machines');
    await lab.select('Virtual Machines', 'VM-SQL02');
    await lab.openTab('Properties');
    await expect(lab.details).toContainText('active on VM-SQL02');
    await expect(lab.details).toContainText('SQLCLUSTER Data, over iSCSI');
  });
});
