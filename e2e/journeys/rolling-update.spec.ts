/** A cluster is updated one node at a time, and every view tells that as planned work. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { axeFindings } from '../axe.ts';
import { expectPaper, readyReport } from '../report.ts';

test('given a cluster, when it is updated, then the forecast comes true and all nodes have the update @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.pause();
  const showUpdates = async () => {
    await lab.show('Hosts');
    await lab.actIn(/CLUSTER/, 'Show cluster details');
    await lab.openTab('Updates');
  };
  const oldest = page.getByRole('table', { name: 'Updates in WSUS' }).getByRole('row').last();

  await test.step('the dialog leads to a change plan of two pages', async () => {
    await showUpdates();
    await expect(oldest).toContainText('Not approved');
    await page.getByRole('button', { name: 'Update HVCLUSTER01…' }).click();
    await page.getByRole('button', { name: 'Change plan…' }).click();
    await readyReport(page);
    await expect(page.getByRole('article', { name: 'Change plan', exact: true })).toContainText(
      /Updating HVCLUSTER01 takes about 1\sh.*24 outages.*no point of no return/,
    );
    expect(await axeFindings(page)).toEqual([]);
    await expectPaper(page, 2);
    await page.keyboard.press('Escape');
  });

  await test.step('the dialog is back, and says how long it takes and what users notice', async () => {
    const dialog = page.getByRole('dialog', { name: 'Update HVCLUSTER01' });
    await expect(dialog.getByText(/will be updated after about 1\sh\s.* 24 moves/)).toBeVisible();
    await expect(dialog.getByRole('row', { name: /^VM-EX01 2 / })).toBeVisible();
    await dialog.getByRole('button', { name: 'View Script' }).click();
    await expect(dialog.getByText('group VM-EX01 /moveto:HVNODE04')).toBeVisible();
    await dialog.getByRole('button', { name: 'Update HVCLUSTER01' }).click();
    await dialog.waitFor({ state: 'hidden' });
  });

  await test.step('a restart is planned work in the tab, the headline and the Map', async () => {
    await lab.advance(15 * 60_000);
    await expect(page.getByText('Restart HVNODE01', { exact: true })).toBeVisible();
    await expect(page.getByText(/^about .* left$/)).toBeVisible();
    expect(await lab.cell('Hosts', 'HVNODE01', 'Status')).toBe('Updating');
    await lab.show('Overview');
    await expect(page.getByText(/HVNODE01.* is restarting to finish its updates/).first()).toBeVisible();
    await expect(page.getByRole('button', { name: /^HVNODE01, Restarting/ })).toBeVisible();
    await expect(page.getByText('not known during updates')).toBeVisible();
  });

  await test.step('in the end the update is installed, and the headline says so', async () => {
    await lab.advance(90 * 60_000);
    await expect(page.getByText(/^HVCLUSTER01 was updated/).first()).toBeVisible();
    await expect(page.getByText('not known during updates')).toBeHidden();
    await showUpdates();
    await expect(oldest).toContainText('Installed');
    await lab.show('Jobs');
    await expect(lab.row('Jobs', 'Update cluster')).toContainText('Completed');
  });
});
