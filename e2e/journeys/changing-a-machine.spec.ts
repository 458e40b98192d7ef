/** A virtual machine is renamed and gets a dynamic MAC address, which a failover replaces. In the end it is deleted. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { sample, withOrders } from '../datacenters.ts';

const VIEW = 'Virtual Machines';

test('given a Linux guest, when its properties change and it is deleted, then each change has its effect @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/virtual-machines');
  await lab.runFile(withOrders(sample('reference'), { at: '0s', do: 'turnOffVm', vm: 'VM-LNX01' }), 10_000);
  const dialog = page.getByRole('dialog');
  const press = (name: string | RegExp) => dialog.getByRole('button', { name }).click();

  await test.step('a name that is taken is refused at its field, and another one is accepted', async () => {
    await lab.row(VIEW, 'VM-LNX01').dblclick();
    await dialog.getByLabel('Name').fill('vm-web01');
    await dialog.getByRole('tab', { name: 'Network' }).click();
    await dialog.getByLabel('MAC address type').selectOption('dynamic');
    await press('Change VM-LNX01');
    await expect(dialog.getByLabel('Name')).toHaveAccessibleDescription(/already has the name VM-WEB01/);
    await expect(dialog.getByLabel('Name')).toBeFocused();
    await page.keyboard.press('ControlOrMeta+A');
    await page.keyboard.type('VM-WIKI\n');
    await dialog.waitFor({ state: 'hidden' });
    await lab.select(VIEW, 'VM-WIKI');
    await lab.ordered(() => lab.act('Start'));
    await lab.advance(300_000);
    // Its first dynamic address is a new one too.
    await lab.ordered(() => lab.actIn('Settings', 'Repair network connection'));
    await lab.advance(60_000);
    await expect(lab.statusBar).toContainText('16 of 16 virtual machines available');
  });

  await test.step('after a failover users cannot reach it, until the plan repairs it', async () => {
    await lab.killNode('HVNODE04');
    await lab.advance(600_000);
    await lab.show('Overview');
    await expect(page.getByRole('region', { name: 'What is happening' })).toContainText(
      /VM-WIKI has no working network adapter/,
    );
    await expect(lab.available).toContainText(/15\s*of\s16/);
    const plan = await lab.openPlan();
    await lab.ordered(() => plan.getByRole('button', { name: 'Return to normal' }).click());
    await lab.advance(60_000);
    await expect(lab.available).toContainText(/16\s*of\s16/);
  });

  await test.step('it leaves the cluster, and joins it again', async () => {
    await lab.show(VIEW);
    await lab.select(VIEW, 'VM-WIKI');
    await lab.ordered(() => lab.actIn(/^Power/, 'Turn off'));
    await lab.advance(10_000);
    for (const entry of [/^Remove high availability/, /^Make highly available/]) {
      await lab.actIn('Settings', entry);
      await press(/VM-WIKI/);
      await dialog.waitFor({ state: 'hidden' });
    }
  });

  await test.step('it is deleted with its LUN, and its outages keep its name', async () => {
    await lab.actIn('More actions', /^Delete/);
    await expect(dialog.getByRole('table', { name: 'LUNs that will be deleted' })).toContainText('LUN-LNX01');
    await press('Delete VM-WIKI');
    await expect(lab.row(VIEW, 'VM-WIKI')).toHaveCount(0);
    await expect(lab.statusBar).toContainText('15 of 15 virtual machines available');
    await lab.show('Outages');
    await page.reload();
    await expect(page.getByRole('gridcell', { name: 'VM-WIKI', exact: true })).toHaveCount(3);
  });
});
