/** From an inventory to the failover of one of its hosts. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { MEASURED, send, VINFO } from '../inventories.ts';
import { analyzed, chooseMore, openFold } from '../plan.ts';
import { weeklyStep } from '../weekly.ts';

test('given an inventory, then it is reviewed, opens calmly, and one of its hosts can fail', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  const dialog = page.getByRole('dialog', { name: 'Import your own cluster' });
  const result = dialog.getByRole('heading', { level: 3 });

  await test.step('the first screen offers the import, and what cannot be read is named', async () => {
    await page.getByRole('button', { name: 'Import your cluster…' }).click();
    await dialog.getByText('No export at hand?').click();
    await expect(dialog.getByRole('region', { name: /\.ps1$/ })).toContainText('Get-ClusterNode');
    await dialog.getByLabel('Or paste a table').fill('Nothing to see.');
    await dialog.getByRole('button', { name: 'Read this text' }).click();
    await expect(dialog.getByRole('alert')).toContainText('Pasted text was not read.');
    await expect(dialog.getByRole('button', { name: /^Import/ })).toBeDisabled();
  });

  await test.step('after a reload during a review, the files are asked for again', async () => {
    await page.reload();
    await expect(lab.statusBar).toContainText('must be chosen again');
    await lab.statusBar.getByRole('button', { name: 'Import…' }).click();
    await dialog.getByLabel('Or paste a table').waitFor();
  });

  await test.step('the rows and the unit of a plain list can be corrected, and the assessment takes it over', async () => {
    await send(page, 'paste', MEASURED);
    await expect(dialog).toContainText(/2\smachines with 800\sGB/);
    await dialog.getByText(/2\smachines \(Plain list\)/).click();
    await dialog.getByLabel('The rows are').selectOption('Hosts');
    await expect(dialog).toContainText(/2\shosts with 800\sGB/);
    await dialog.getByLabel('The rows are').selectOption('Machines');
    await dialog.getByLabel('Unit of Memory', { exact: true }).selectOption('MB');
    await expect(dialog).toContainText(/2\smachines with 800\sMB/);
    await dialog.getByRole('button', { name: 'Assess these servers instead' }).click();
    await expect(page.getByRole('article')).toContainText(/Pasted text: 2\sservers/);
  });

  await test.step('an export of RVTools is recognized even there, and an assumption changes the result', async () => {
    await send(page, 'drop', VINFO);
    await expect(result).toHaveText(/5\svirtual machines on 3\shosts/);
    await expect(dialog.getByLabel('Wait for a lost node')).toBeHidden();
    await dialog.getByText(/routine changes?$/).click();
    await expect(dialog.getByRole('region', { name: 'Routine changes' })).toContainText('template');
    await dialog.getByLabel('Host memory', { exact: true }).fill('64');
    await expect(dialog.getByRole('status')).toContainText(/of 192\sGB/);
  });

  await test.step('a wrong detail that was folded away is shown instead of imported', async () => {
    const wait = dialog.getByLabel('Wait for a lost node');
    await dialog.getByText(/assumed details/).click();
    await wait.fill('soon');
    await dialog.getByText(/assumed details/).click();
    await dialog.getByRole('button', { name: 'Import and find weak points' }).click();
    await expect(wait).toBeFocused();
    await dialog.getByRole('button', { name: 'Restore the suggestions' }).click();
    await expect(dialog.getByText(/^Your answer/)).toBeHidden();
    await dialog.getByLabel('Host memory', { exact: true }).fill('64');
    await expect(dialog.getByText(/^Your answer/)).toBeVisible();
    await dialog.getByRole('button', { name: 'Import and find weak points' }).click();
    await expect(page).toHaveURL(/weak-points/);
  });

  await weeklyStep(
    'an answer stands above the verdict and in the review after a reload, and can be undone',
    async () => {
      await analyzed(page);
      await openFold(page, 'Checked and assumed');
      await page.getByRole('button', { name: 'Yes: Are all hosts in one site?' }).click();
      const answers = page.locator('.planning-bar').getByText(/^Are all hosts/);
      await answers.waitFor();
      await page.reload();
      await expect(answers).toHaveText('Are all hosts in one site? Yes.');
      await chooseMore(page, 'Import again…');
      const again = page.getByRole('dialog', { name: 'Import again' });
      await expect(again.getByLabel('Host memory', { exact: true })).toHaveValue('64');
      await expect(again.getByLabel('Sites', { exact: true })).toHaveValue('yes');
      await again.getByRole('button', { name: 'Cancel' }).click();
      await page.getByRole('button', { name: 'Undo the last answer' }).click();
      await expect(answers).toBeHidden();
      await openFold(page, 'Checked and assumed');
      await page.getByRole('button', { name: 'Yes: Are all hosts in one site?' }).waitFor();
    },
  );

  await weeklyStep(
    'a fact is changed in Risks and in the review, without choosing the files again',
    async () => {
      const memory = page.getByRole('form', { name: 'Facts' }).getByLabel('Host memory', { exact: true });
      await memory.fill('96');
      await page.keyboard.press('Enter');
      await memory.waitFor({ state: 'hidden' });
      await chooseMore(page, 'Import again…');
      const again = page.getByRole('dialog', { name: 'Import again' });
      await expect(again.getByRole('status')).toContainText(/of 288\sGB/);
      await again.getByLabel('Host memory', { exact: true }).fill('128');
      await expect(again.getByRole('status')).toContainText(/of 384\sGB/);
      await again.getByRole('button', { name: 'Change the import' }).click();
      await again.waitFor({ state: 'hidden' });
      await analyzed(page);
      await openFold(page, 'Checked and assumed');
      await expect(memory).toHaveValue('128');
    },
  );

  await test.step('after a reload, a machine that is off is no problem, and a host fails over', async () => {
    await lab.show('Overview');
    await page.reload();
    await page.getByRole('button', { name: 'Cut the power to 10.0.0.12' }).click();
    await page
      .getByRole('main')
      .getByText(/^10\.0\.0\.12 lost power/)
      .waitFor();
    await lab.advance(600_000);
    await expect(lab.available).toContainText(/4\s*of\s4/);
  });
});
