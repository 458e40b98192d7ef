/** Faults beyond the quick kill: any of them through one form, several at once, and everything healed. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { tabTo } from '../keys.ts';

test('given only a keyboard, when a fault is injected through the form, then it is in effect @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await page.keyboard.press('Control+i');
  await lab.faultSearch.waitFor();
  await page.keyboard.type('power loss');
  await page.keyboard.press('Enter');
  await expect(lab.form.getByRole('combobox', { name: 'Host' })).toBeFocused();
  await page.keyboard.type('HVNODE03');
  await tabTo(page, ({ text }) => text === 'Cut the power to HVNODE03');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('main')).toContainText('HVNODE03 lost power');

  await page.keyboard.press('Control+k');
  await lab.search.fill('node3');
  await page.keyboard.press('Enter');
  await expect(lab.row('Hosts', 'HVNODE03')).toHaveAttribute('aria-selected', 'true');
  await expect(lab.healthyHosts).toHaveCount(3);
  await expect(lab.statusBar.getByRole('button', { name: '1 active fault' })).toBeVisible();

  await lab.grid('Hosts').focus();
  await page.keyboard.press('Control+k');
  await lab.search.fill('drain node1');
  await page.keyboard.press('Enter');
  await expect(
    page.getByRole('dialog', { name: 'Evacuate HVNODE01' }).and(page.locator(':focus-within')),
  ).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(lab.grid('Hosts')).toBeFocused();
});

test('given the form of commands and faults, when it is used with a pointer, then it refuses, injects and heals @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/hosts');
  await lab.pause();
  await test.step('a wrong action has its reason at the field, and the form stays', async () => {
    await page.keyboard.press('Control+k');
    await lab.search.fill('quick');
    await lab.search.press('Enter');
    await page.getByRole('button', { name: 'Skip the forecast' }).click();
    const to = lab.form.getByRole('combobox', { name: 'To' });
    await lab.form.getByRole('combobox', { name: 'Virtual machine' }).selectOption('VM-DC01');
    await page.getByRole('button', { name: /^Quick migrate VM-DC01/ }).click();
    await expect(to).toBeFocused();
    await expect(to).toHaveAccessibleDescription(/To is required\. Choose one from the list\./);
    // The datacenter would refuse this one, so the form does not offer it.
    const host = (await lab.read<{ items: { phase: { on: string } }[] }>('/virtual-machines?q=VM-DC01'))
      .items[0].phase.on;
    await expect(to.locator(`option[value="${host}"]`)).toHaveCount(0);
    await to.selectOption('HVNODE04');
    await page.getByRole('button', { name: /^Quick migrate VM-DC01/ }).click();
    await expect(lab.form).toBeHidden();
    await expect(page.getByRole('region', { name: 'Notices' })).toContainText(
      /Job \d+ (is running|completed)/,
    );
  });

  await test.step('a fault is injected on the row that was clicked', async () => {
    for (const view of ['Hosts', 'Virtual Machines', 'Storage'] as const) {
      await lab.show(view);
      const row = lab.grid(view).getByRole('row').nth(2);
      const name = await row.getByRole('gridcell').first().innerText();
      await row.click({ button: 'right' });
      await page.getByRole('menuitem', { name: 'Inject a fault…' }).click();
      await expect(page.getByRole('dialog').getByRole('button', { name: name.trim() })).toBeVisible();
      await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
      await page.getByRole('dialog').waitFor({ state: 'hidden' });
    }
  });

  await test.step('two faults happen at once, and nothing is left of them after healing', async () => {
    await page.keyboard.press('Control+i');
    await page.getByLabel('Then add another').check();
    await lab.injectChosen('power loss', { Host: 'HVNODE02' }, 'Cut the power to HVNODE02');
    await page.getByLabel('Then add another').uncheck();
    await lab.injectChosen('power loss', { Host: 'HVNODE03' }, 'Cut the power to HVNODE03');
    const [first, second] = (await lab.read<{ items: { since: number }[] }>('/faults')).items;
    expect(first.since).toBe(second.since);
    await lab.statusBar.getByRole('button', { name: '2 active faults' }).click();
    const panel = page.getByRole('dialog', { name: 'Active faults' });
    await expect(panel.getByRole('listitem')).toHaveCount(2);
    await panel.getByRole('button', { name: 'Heal everything' }).click();
    await expect(panel).toContainText('2 faults healed.');
    await expect(panel.getByRole('listitem')).toHaveCount(0);
    await page.keyboard.press('Escape');
    await expect(lab.statusBar.getByRole('button', { name: 'active fault' })).toBeHidden();
    await lab.advance(600_000);
    await expect(lab.healthyHosts).toHaveCount(4);
  });
});
