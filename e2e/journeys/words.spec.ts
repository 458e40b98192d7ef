/** Words are explained where they stand: with the keyboard, the pointer and F1. */
import { expect, test, type Locator, type Page } from '@playwright/test';
import { eachNth } from '../../src/testing/sample-size.ts';
import { axeFindings } from '../axe.ts';
import { Lab } from '../console.ts';
import { powerLoss, sample, withOrders } from '../datacenters.ts';
import { focus, tabTo } from '../keys.ts';

const explanation = (page: Page): Locator => page.getByRole('tooltip');

test('given only a keyboard, when words are asked about, then each is explained and nothing else happens', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  // They come after the first picture.
  await expect(page.locator('p[role=status][aria-live=polite]').first()).toBeAttached();
  await lab.runFile(withOrders(sample('reference'), powerLoss('HVNODE02')), 46_000);
  await tabTo(page, ({ text }) => text === 'quorum');
  await expect(explanation(page)).toContainText('the changes of one half would be lost');
  await expect(page.getByRole('status').filter({ hasText: 'Quorum: More than half' })).toBeAttached();
  expect(await axeFindings(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(explanation(page)).toHaveCount(0);
  expect((await focus(page)).text).toBe('quorum');
  await page.keyboard.press('F1');
  await expect(explanation(page)).toBeVisible();

  await page.keyboard.press('Alt+2');
  await lab.grid('Hosts').waitFor();
  await expect(explanation(page)).toHaveCount(0);
  await tabTo(page, ({ role }) => role === 'grid');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Home');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('F1');
  await expect(explanation(page)).toContainText('A host that is a member of a cluster.');
  await expect(lab.grid('Hosts').locator('[aria-sort]')).toHaveCount(0);
  await page.keyboard.press('Escape');

  await tabTo(page, ({ text }) => text === 'Pause node…');
  await page.keyboard.press('Enter');
  await page.locator('[role=dialog]:focus-within').waitFor();
  await page.keyboard.press('F1');
  await expect(explanation(page)).toContainText('Keeps new virtual machines away from a node.');
  expect(await axeFindings(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(explanation(page)).toHaveCount(0);
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');

  await page.keyboard.press('Control+k');
  await lab.search.pressSequentially('split brain');
  await page.keyboard.press('Tab');
  await tabTo(page, ({ text }) => text === 'Quorum');
  await expect(explanation(page)).toContainText('More than half of all votes.');
});

/** Those furthest to each side, where an explanation has least room. */
const outermost = async (words: Locator): Promise<Locator[]> => {
  const places = await words.evaluateAll((all) =>
    (['x', 'y'] as const).flatMap((axis) => {
      const at = all.map((word) => word.getBoundingClientRect()[axis]);
      return [at.indexOf(Math.min(...at)), at.indexOf(Math.max(...at))];
    }),
  );
  return [...new Set(places)].map((place) => words.nth(place));
};

test('given a small window, when the words nearest to its edges are clicked, then each explanation is whole and beside its word', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const lab = await Lab.open(page);
  await lab.runFile(withOrders(sample('reference'), powerLoss('HVNODE02')), 46_000);
  for (const view of eachNth(3, [
    'Overview',
    'Hosts',
    'Virtual Machines',
    'Storage',
    'Validation',
  ] as const)) {
    await lab.show(view);
    if (view !== 'Overview' && view !== 'Validation') {
      await lab.grid(view).getByRole('row').nth(1).click();
      await lab.openTab('Properties');
    }
    await page.locator('.ui-explained').last().waitFor();
    for (const word of await outermost(page.locator('.ui-explained'))) {
      await word.click();
      await expect(explanation(page)).toBeInViewport({ ratio: 1 });
      const [shown, asked] = [(await explanation(page).boundingBox())!, (await word.boundingBox())!];
      const isBeside = shown.y >= asked.y + asked.height || shown.y + shown.height <= asked.y;
      expect.soft(isBeside, `${view}: ${await word.innerText()}`).toBe(true);
      // It may lie on the next one.
      await page.keyboard.press('Escape');
    }
  }
});
