/** Hosts, Virtual Machines and Storage as a dashboard. */
import { expect, test } from '@playwright/test';
import { eachNth } from '../../src/testing/sample-size.ts';
import { Lab } from '../console.ts';
import { DASHBOARDS, showDashboard, SITUATIONS, summaryDrawn } from '../dashboard.ts';
import { powerLoss, sample, withOrders } from '../datacenters.ts';
import { countIn } from '../plan.ts';
import { WINDOWS } from '../screens/windows.ts';

test.use({ viewport: WINDOWS.small });

const LIMITS = { words: 110, controls: 24, actions: 12 };

test('given 1280 by 720, then each view keeps the limits of its design', async ({ page }) => {
  const lab = await Lab.open(page);
  const { large: _, ...situations } = SITUATIONS;
  for (const [name, situation] of eachNth(10, Object.entries(situations))) {
    await lab.runFile(situation.file(), situation.until);
    for (const view of DASHBOARDS) {
      await showDashboard(lab, view, situation);
      const what = `${view} in ${name}`;
      const { words, controls, scrolling } = await page.locator('main .ui-panes-bottom').evaluate(countIn);
      expect.soft(words.length, `${what}: ${words.join(' ')}`).toBeLessThanOrEqual(LIMITS.words);
      expect.soft(controls.length, `${what}: ${controls.join(' | ')}`).toBeLessThanOrEqual(LIMITS.controls);
      expect.soft(scrolling, `${what} scrolls`).toEqual([]);
      expect.soft(await lab.actions.getByRole('listitem').count(), what).toBeLessThanOrEqual(LIMITS.actions);
    }
  }
});

test('given a failover, then the three views show it, and lead on from their pictures', async ({ page }) => {
  const lab = await Lab.open(page);
  const selection = SITUATIONS.migration;
  await lab.runFile(withOrders(sample('reference'), powerLoss('HVNODE02', '250s')), 600_000);
  const block = (host: string) => lab.row('Hosts', host).getByTitle(/^VM-SQL01/);

  await test.step('the chart of a machine is read by keyboard, and has no load while the machine is off', async () => {
    await showDashboard(lab, 'virtual-machines', selection);
    const chart = page.getByRole('slider', { name: 'CPU' });
    await chart.press('Home');
    for (let step = 0; step < 5; step += 1) await chart.press('ArrowRight');
    await expect(chart).toHaveAttribute('aria-valuetext', '08:04:10: CPU 0 %');
    await chart.hover();
    await expect(chart).toContainText(/08:0[45]:\d\d\s*CPU: [1-9]/);
  });

  await test.step('a bar of the strip opens Why', async () => {
    await lab
      .row('Virtual Machines', 'VM-WEB02')
      .getByTitle(/^Down from 08:04:10/)
      .click();
    await expect(lab.details.getByRole('tab', { selected: true })).toHaveText('Why');
    await expect(lab.details).toContainText(/VM-WEB02.*HVNODE02 lost power/);
  });

  await test.step('a block that is dragged to another host migrates, and travels there', async () => {
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await showDashboard(lab, 'hosts', selection);
    await expect(block('HVNODE02')).toHaveAttribute('title', /moved away/);
    await page.getByTitle(/^VM-SQL01.*restarted here/).hover();
    await page.mouse.down();
    const { x, y } = (await lab.row('Hosts', 'HVNODE03').locator('[data-host]').boundingBox())!;
    await page.mouse.move(x + 300, y + 20, { steps: 5 });
    await expect(page.locator('.map-ghost')).toContainText(/quick migration.*of downtime/);
    await lab.ordered(() => page.mouse.up());
    await lab.advance(25_000);
    while ((await block('HVNODE03').count()) === 0) {
      await lab.advance(500);
      await page
        .locator(`[data-at="${(await lab.read<{ at: number }>('/datacenter/reproduction')).at}"]`)
        .waitFor({ state: 'attached' });
    }
    await expect(block('HVNODE03')).toHaveAttribute('data-floating');
    await lab.advance(60_000);
    await expect(block('HVNODE03')).not.toHaveAttribute('data-floating');
  });

  await test.step('a list that is sorted by downtime follows the clock alone', async () => {
    await showDashboard(lab, 'virtual-machines', { selected: [1, 1, 1] });
    await lab.ordered(() => lab.actIn(/^Power/, 'Pause'));
    await lab.advance(10_000);
    await page.getByRole('columnheader', { name: 'Downtime' }).click();
    // The list keeps its order under the pointer.
    await lab.clock.hover();
    const first = page.locator('[role=row][aria-rowindex="2"]');
    await expect(first).toContainText('VM-SQL01');
    await lab.advance(240_000);
    await expect(first).toContainText('VM-DC01');
  });

  await test.step('its LUN has followed, and the past has neither move nor failure', async () => {
    await showDashboard(lab, 'storage', selection);
    const paths = lab.details.getByRole('img', { name: /^From / });
    await expect(paths).toHaveAccessibleName(/HVNODE02 \(No power\), HVNODE03 \(Owner\)/);
    await expect(lab.details).toContainText(/HVNODE02 lost power.*Saved state/);
    await lab.strip.press('Home');
    await expect(paths).toHaveAccessibleName(/HVNODE02 \(Owner\)/);
    await summaryDrawn(lab);
    await expect(lab.details).not.toContainText(/lost power|Saved state/);
    await expect(page.locator('.strip > i')).toHaveCount(0);
  });
});

test('given only a keyboard, then each dialog of a context menu takes the focus and gives it back', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.pause();
  const [menu, dialog, grid] = [
    page.getByRole('menu').last(),
    page.getByRole('dialog'),
    page.getByRole('grid'),
  ];
  const open = async (path: string[]) => {
    await grid.press('Shift+F10');
    for (const [depth, name] of path.entries()) {
      // A menu takes the focus a frame after it is drawn.
      const focused = page.getByRole('menu').nth(depth).and(page.locator(':focus-within'));
      await focused.getByRole('menuitem', { name }).first().press('Enter');
    }
  };
  const visit = async (path: string[]): Promise<number> => {
    await open(path);
    await expect(page.getByRole('menu')).toHaveCount(path.length + 1);
    const labels = (which: string) => menu.locator(`[role=menuitem]${which} .ui-menu-label`).allInnerTexts();
    await menu.and(page.locator(':focus-within')).waitFor();
    const [submenus, entries] = [await labels('[aria-haspopup]'), await labels(':not([aria-disabled=true])')];
    for (let left = path.length; left >= 0; left -= 1) {
      await menu.press('Escape');
      await expect(page.getByRole('menu')).toHaveCount(left);
    }
    let count = 0;
    for (const entry of entries.filter((label) => label.endsWith('…'))) {
      await open([...path, entry]);
      await expect(page.locator('[role=menu]')).toHaveCount(0);
      await expect(dialog.and(page.locator(':focus-within')), entry).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(grid, entry).toBeFocused();
      count += 1;
    }
    for (const submenu of submenus) count += await visit([...path, submenu]);
    return count;
  };
  for (const view of eachNth(3, DASHBOARDS)) {
    await showDashboard(lab, view, { selected: [2, 4, 5] });
    expect(await visit([])).toBeGreaterThan(1);
  }
});

test('given a screen reader and Windows Server 2025, then a failover is announced with its wait @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/hosts');
  await page.getByRole('button', { name: /2025/ }).click();
  await lab.actions.getByRole('button', { name: /^Drain roles/ }).waitFor();
  await lab.killNode('HVNODE02');
  await lab.advance(30_000);
  await expect(page.getByRole('log', { name: 'Announcements' })).toContainText(
    /in about 6\smin.*waiting for HVNODE02/,
  );
});
