/** A director reads what each disaster does to each service, and the administrator buys the first purchase. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';

test('given the wholesaler, when the first purchase is entered, then ransomware has the way back that it promised', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.openDatacenter('Food wholesaler');
  await page.goto('#/continuity');
  const table = page.getByRole('table', { name: 'Services and failures' });
  const afterAttack = table
    .getByRole('row', { name: /^Picking/ })
    .getByRole('cell')
    .last();
  const purchase = page.getByRole('region', { name: 'Purchases' }).getByRole('button').first();
  await expect(afterAttack).toContainText('No copy');

  await test.step('the runbook keeps an owner and a number that are typed without a pause', async () => {
    await table.getByRole('button', { name: /^Fire/ }).click();
    await page
      .getByRole('textbox', { name: /^Owner/ })
      .first()
      .fill('Night shift');
    await page.keyboard.press('Tab');
    await page.keyboard.type('555-0110');
    await page.keyboard.press('Enter');
    await expect
      .poll(() => lab.read<{ runbook?: object }>('datacenter/setup').then(({ runbook }) => runbook))
      .toMatchObject({ contacts: [{ name: 'Night shift', phone: '555-0110' }] });
  });

  await test.step('Watch it plays the fire on a copy', async () => {
    await page.getByRole('button', { name: 'Watch it' }).click();
    await page.getByRole('button', { name: 'Go to the end' }).click();
    await page.getByRole('button', { name: 'Back to Continuity' }).click();
    await page.getByRole('button', { name: /All failures/ }).click();
  });

  await test.step('the purchase shows its cells, and gives them once it is saved', async () => {
    await purchase.focus();
    await expect(afterAttack).toContainText('becomes');
    const promised = (await afterAttack.textContent())!.split(' becomes ')[1];
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Save setup' }).click();
    await expect(afterAttack).toHaveText(promised);
    expect(await lab.read('datacenter/setup')).toMatchObject({
      runbook: { contacts: [{ phone: '555-0110' }] },
    });
  });
});
