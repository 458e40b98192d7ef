/** Everything without a pointer. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { focus, menuOpened, pressTo, tabTo } from '../keys.ts';

test('given only a keyboard, when a node is killed and healed, then it works and the focus is never lost', async ({
  page,
}) => {
  await Lab.open(page);
  await page.getByRole('button', { name: /^HVNODE04/ }).waitFor();
  await page.keyboard.press('Control+Space');
  await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
  await tabTo(page, ({ label }) => label.startsWith('HVNODE01, Up'));
  await pressTo(page, 'ArrowRight', ({ label }) => label.startsWith('HVNODE04'));
  await page.keyboard.press('Enter');
  await page.getByRole('toolbar', { name: 'Card of HVNODE04' }).waitFor();
  await pressTo(page, 'ArrowDown', ({ text }) => text.startsWith('Kill node'));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', { name: 'What is happening' })).toContainText('HVNODE04 lost power');
  // The card gave the focus back to its host.
  await expect.poll(async () => (await focus(page)).label).toMatch(/^HVNODE04/);
  // The button waits while the film plays.
  await page.getByRole('button', { name: 'Return to normal' }).waitFor({ timeout: 40_000 });
  await tabTo(page, ({ text }) => text === 'Return to normal');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', { name: 'What to do' })).toContainText(
    'The plan is being carried out',
  );
});

test('given only a keyboard, when views, panes, time and a context menu are used, then each is reached', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await test.step('views, panes and time', async () => {
    for (const [key, title] of [
      ['2', 'Hosts'],
      ['4', 'Storage'],
      ['6', 'Jobs'],
      ['1', 'Overview'],
    ]) {
      await page.keyboard.press(`Alt+${key}`);
      await expect(page.getByRole('heading', { level: 2, name: title, exact: true })).toBeVisible();
    }
    await page.keyboard.press('Control+Space');
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
    await page.keyboard.press('Control+Space');
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toHaveCount(0);
    await page.keyboard.press('Alt+2');
    await expect(lab.grid('Hosts')).toBeFocused();
    // The search gives way to the dialog, which returns the focus in its place.
    await lab.find('kill hvnode03');
    await page.getByRole('dialog', { name: 'Kill node HVNODE03' }).waitFor();
    await page.keyboard.press('Escape');
    await expect(lab.grid('Hosts')).toBeFocused();
    await page.keyboard.press('Control+f');
    await page.keyboard.type('NODE03');
    await expect(lab.grid('Hosts').getByRole('row')).toHaveCount(2);
    const stops = new Set<string>();
    for (let i = 0; i < 5; i += 1) {
      await page.keyboard.press('F6');
      stops.add((await focus(page)).role);
    }
    expect(stops).toContain('treeitem');
    expect(stops).toContain('grid');
    await page.keyboard.press('F1');
    await expect(page.getByRole('dialog', { name: 'Keyboard' })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
  });

  await test.step('a VM is migrated over the context menu', async () => {
    await page.keyboard.press('Alt+3');
    await lab.grid('Virtual Machines').waitFor();
    await tabTo(page, ({ role }) => role === 'grid');
    await page.keyboard.type('VM-SQL01');
    await expect(lab.row('Virtual Machines', 'VM-SQL01')).toHaveAttribute('aria-selected', 'true');
    await page.keyboard.press('Shift+F10');
    await menuOpened(page);
    await pressTo(page, 'ArrowDown', ({ text }) => text.trim() === 'Migrate');
    await page.keyboard.press('ArrowRight');
    await expect.poll(async () => (await focus(page)).text).toMatch(/^HVNODE/);
    await page.keyboard.press('Enter');
    const dialog = page.getByRole('dialog', { name: /^Migrate / });
    await dialog.getByRole('radio').first().waitFor();
    await tabTo(page, ({ type }) => type === 'radio');
    const wanted = dialog.getByRole('radio', { name: /HVNODE04/ });
    for (let i = 0; i < 4 && !(await wanted.isChecked()); i += 1) await page.keyboard.press('ArrowDown');
    await expect(wanted).toBeChecked();
    await tabTo(page, ({ role, text }) => role === 'BUTTON' && text.startsWith('Migrate'));
    await page.keyboard.press('Enter');
    await dialog.waitFor({ state: 'hidden' });
    await lab.advance(300_000);
    await expect.poll(() => lab.cell('Virtual Machines', 'VM-SQL01', 'Host')).toBe('HVNODE04');
  });
});
