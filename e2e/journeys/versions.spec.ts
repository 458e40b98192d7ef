/** The version in the top bar: the same datacenter on 2025 and back. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';

test('given the reference datacenter, when it is opened on 2025, then a failover says why it is longer, and both versions keep their history @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  const version = (name: string) =>
    page.getByRole('group', { name: 'Version of Windows Server' }).getByRole('button', { name });
  const headline = page.getByRole('region', { name: 'What is happening' });

  await test.step('the keyboard opens 2025 and keeps its place', async () => {
    await lab.killNode('HVNODE03');
    await lab.advance(200_000);
    await version('2025').press('Enter');
    await expect(page.getByTitle('This datacenter runs Windows Server 2025')).toBeFocused();
    await expect(page.getByText('Failures and other actions were not repeated.')).toBeVisible();
  });

  await test.step('the headline names the wait, and What to do leads to its setting', async () => {
    await lab.killNode('HVNODE02');
    await lab.advance(100_000);
    await lab.show('Overview');
    await expect(headline).toContainText('the cluster is waiting for HVNODE02 to return');
    await page.getByRole('button', { name: 'Shorten this wait…' }).click();
    await expect(page.getByRole('dialog').getByLabel('Resiliency period')).toHaveValue('240');
  });

  await test.step('after a reload, 2008 is as it was left', async () => {
    await page.reload();
    await version('2008').click();
    await expect(headline).toContainText('HVNODE03');
  });
});
