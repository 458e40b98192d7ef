/** The Map where it needs a real layout: arrow keys, dragging, travel, and places after a reload. */
import { expect, test, type Page } from '@playwright/test';
import { eachNth } from '../../src/testing/sample-size.ts';
import { Lab } from '../console.ts';
import { powerLoss, sample, withOrders } from '../datacenters.ts';
import { focus, menuOpened, pressTo, tabTo } from '../keys.ts';
import { shapesOnMap } from '../shapes.ts';

test.use({ reducedMotion: 'no-preference' });

const placesOn = (page: Page) =>
  page
    .getByRole('button', { name: /^(VM|LUN)-/ })
    .evaluateAll((all) =>
      all.map((one) => `${one.getAttribute('title')} ${JSON.stringify(one.getBoundingClientRect())}`),
    );

test('given a failover paused while tiles travel, then another window shows the same, and one with reduced motion shows them arrived', async ({
  page,
  context,
}) => {
  const lab = await Lab.open(page, '#/overview');
  await lab.runFile(withOrders(sample('reference'), powerLoss('HVNODE02')), 12_000);
  await page.getByRole('button', { name: /^VM-SQL01 on HVNODE04/ }).waitFor();
  const other = await Lab.another(context, '#/overview');
  await expect.poll(() => placesOn(other.page)).toEqual(await placesOn(page));
  await other.page.close();

  const node = page.getByRole('group', { name: 'HVNODE04' });
  const offset = async () =>
    (await node.getByRole('button', { name: /^VM-SQL01/ }).boundingBox())!.x - (await node.boundingBox())!.x;
  expect(await offset()).toBeLessThan(0);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await expect.poll(offset).toBeGreaterThan(0);

  await page.getByRole('treeitem', { name: /^HVNODE03/ }).click();
  await expect(page.getByRole('button', { name: /^HVNODE03/, pressed: true })).toBeVisible();
  await lab.choose('View', /^Full screen/);
  await expect(page.getByRole('tree')).toBeHidden();
  await page.waitForFunction(() => document.fullscreenElement);
  await page.getByRole('button', { name: /^VM-FS01/ }).dragTo(node, { steps: 3 });
  await page.getByRole('button', { name: /^VM-FS01 on HVNODE03, Saving/ }).dblclick();
  await expect(lab.row('Virtual Machines', 'VM-FS01')).toHaveAttribute('aria-selected', 'true');
  await page.waitForFunction(() => !document.fullscreenElement);
});

test('given only a keyboard, when a VM is sent to another node on the map, then it goes there @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await page.keyboard.press('Alt+1');
  await page.getByRole('button', { name: /^HVNODE01/ }).waitFor();
  await tabTo(page, ({ label, text }) => (label || text).startsWith('HVNODE01, Up'));
  await pressTo(page, 'ArrowRight', ({ label, text }) => (label || text).startsWith('HVNODE02'));
  await pressTo(page, 'ArrowDown', ({ label, text }) => (label || text).startsWith('VM-'));
  const { label, text } = await focus(page);
  const vm = (label || text).split(/[,\s]/)[0];
  await page.keyboard.press('Shift+F10');
  await menuOpened(page);
  await pressTo(page, 'ArrowDown', ({ role, text: on }) => role === 'menuitem' && on === 'Migrate');
  await page.keyboard.press('ArrowRight');
  // The focus follows a moment after the entries are there.
  await expect.poll(async () => (await focus(page)).text).toMatch(/^HVNODE/);
  await pressTo(page, 'ArrowDown', (now) => now.text.startsWith('HVNODE04'));
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Migrate to HVNODE04' }).press('Enter');
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
  await lab.setSpeed('100');
  await lab.show('Virtual Machines');
  await expect.poll(() => lab.cell('Virtual Machines', vm, 'Host'), { timeout: 30_000 }).toBe('HVNODE04');
});

/** The shapes and labels of each calm picture in a window of 1280 by 720. */
const SHAPES_BEFORE = [
  ['two-node', 50],
  ['r2-shared-volumes', 86],
  ['reference', 122],
] as const;

test('given a calm Map, then it stays quiet, and a cable is cut and repaired where it is drawn', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const lab = await Lab.open(page, '#/overview');
  await test.step('at most a fifth more shapes and labels', async () => {
    for (const [name, before] of eachNth(2, SHAPES_BEFORE)) {
      const file = sample(name) as { name: string };
      await lab.runFile(file, 1_000);
      await page.getByRole('heading', { level: 1, name: file.name }).waitFor();
      expect(await shapesOnMap(page.locator('.map')), name).toBeLessThanOrEqual(1.2 * before);
    }
  });
  const cable = page.getByRole('toolbar').getByRole('button', { name: /^Cable from HVNODE01 to Heartbeat/ });
  await test.step('cut by keyboard', async () => {
    await page.getByRole('button', { name: /^HVNODE01/ }).focus();
    await pressTo(page, 'ArrowDown', ({ label }) => /^(Quorum|Storage paths) of/.test(label));
    await page.getByRole('button', { name: /^Networks of/ }).press('Enter');
    await page.getByRole('menuitem', { name: 'Heartbeat' }).press('Enter');
    await cable.focus();
    await page.keyboard.press('Shift+F10');
    await menuOpened(page);
    await page.getByRole('menuitem', { name: 'Fail network adapter' }).press('Enter');
    await expect(cable).toHaveAttribute('data-state', 'failed');
  });
  await test.step('still selected after a reload, and repaired by pointer', async () => {
    await page.reload();
    await lab.actions.getByRole('button', { name: 'Replace network adapter', exact: true }).click();
    await expect(cable).toHaveAttribute('data-state', 'fine');
  });
});
