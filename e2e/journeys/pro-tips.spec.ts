/** A PRO tip is provoked with a fault, and implemented from the top bar. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';

test('given a surge of load, when its PRO tip is implemented, then the tip is Resolved and leaves the top bar', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.pause();
  const button = page.getByRole('button', { name: /^\d+ PRO tips?$/ });
  await expect(button).toBeHidden();
  await page.keyboard.press('Control+i');
  await lab.injectChosen('high cpu', { 'Virtual machine': 'VM-WEB01' }, 'Drive up the CPU load of VM-WEB01');
  await lab.advance(17 * 60_000);

  await button.click();
  const dialog = page.getByRole('dialog', { name: 'PRO tips' });
  const tip = dialog.getByRole('region', { name: 'VM-WEB01 needs more processors.' });
  await expect(tip).toContainText('Shut down VM-WEB01, give it 3 processors and start it again.');
  await tip.getByRole('button', { name: 'Implement' }).click();
  await expect(tip.getByRole('status')).toHaveText('Running');
  await lab.advance(5 * 60_000);
  await expect(tip.getByRole('status')).toHaveText('Resolved');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(button).toBeHidden();
  await lab.show('Jobs');
  await expect(lab.row('Jobs', 'Implement PRO tip')).toContainText('Completed');
});
