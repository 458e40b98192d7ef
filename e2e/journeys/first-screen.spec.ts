/** What a newcomer meets: few controls and words, and short ways to the first things to try. */
import { expect, test, type Locator, type Page } from '@playwright/test';
import { eachNth } from '../../src/testing/sample-size.ts';
import { Lab } from '../console.ts';

test.use({ viewport: { width: 1440, height: 900 } });

const LIMITS = { controls: 30, words: 129, menuEntries: 26 };

/** Buttons, links, fields, menu titles and rows of the tree that are in sight. The picture is one control, and a splitter none. */
const controlsOf = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const roles = ['button', 'link', 'menuitem', 'treeitem', 'tab', 'radio', 'slider', 'combobox'];
    const all = document.querySelectorAll<HTMLElement>(
      `button, a[href], input, select, textarea, summary, ${roles.map((role) => `[role=${role}]`).join(', ')}`,
    );
    const controls = [...all]
      .filter((one) => one.checkVisibility() && one.getBoundingClientRect().width > 1)
      .map((one) => one.closest<HTMLElement>('.map-pane') ?? one);
    return Array.from(new Set(controls), (one) => (one.ariaLabel ?? one.innerText).slice(0, 40));
  });

test('given a first visit, then the screen and the menus stay within their limits', async ({ page }) => {
  const lab = await Lab.open(page);
  await page.getByRole('button', { name: 'Cut the power to HVNODE02' }).waitFor();
  await page.getByRole('button', { name: /^VM-LNX01/ }).waitFor();
  await page.getByRole('button', { name: /2025/ }).waitFor();
  await expect.poll(() => lab.seconds()).toBeGreaterThan(8 * 3_600 + 2);
  const controls = await controlsOf(page);
  expect(controls.length, `of ${controls.join(' | ')}`).toBeLessThanOrEqual(LIMITS.controls);
  const words = (await page.locator('body').innerText()).trim().split(/\s+/);
  expect(words.length, `of ${words.join(' ')}`).toBeLessThanOrEqual(LIMITS.words);

  const entries: string[] = [];
  for (const title of await page.getByRole('menubar').getByRole('menuitem').all()) {
    await title.click();
    await page.getByRole('menu').waitFor();
    entries.push(...(await page.getByRole('menu').locator('[role^=menuitem]').allInnerTexts()));
    await page.keyboard.press('Escape');
    await page.getByRole('menu').waitFor({ state: 'hidden' });
  }
  expect(entries.length, `of ${entries.join(' | ')}`).toBeLessThanOrEqual(LIMITS.menuEntries);
});

type Clicks = [Locator, Locator?, Locator?];

const click = async (...clicks: Clicks) => {
  for (const one of clicks) await one?.click();
};
const button = (page: Page, name: RegExp) => page.getByRole('button', { name }).first();
const drawn = (page: Page, name: RegExp) => page.locator('.map-pane').getByRole('button', { name }).first();
const onCard = (page: Page, name: RegExp) => page.locator('.picture-card').getByRole('button', { name });
const sentence = (page: Page) => page.getByRole('region', { name: 'What is happening' });

const WAYS: Record<string, (lab: Lab) => Promise<void>> = {
  'kill a node': async ({ page }) => {
    await click(drawn(page, /^HVNODE03/), onCard(page, /^Kill node/));
    await expect(sentence(page)).toContainText('HVNODE03 lost power');
  },
  'quick migrate a machine': async ({ page }) => {
    await click(drawn(page, /^VM-SQL01/), drawn(page, /^Move .*HVNODE04/));
    await expect(sentence(page)).toContainText(/VM-SQL01 .*HVNODE04/);
    await expect(drawn(page, /^HVNODE04/)).toBeFocused();
  },
  'turn off the array, and repair it': async ({ page }) => {
    await click(drawn(page, /^MD3000i/), onCard(page, /^Turn the array off/));
    await expect(drawn(page, /^MD3000i/)).toHaveAttribute('data-state', 'failed');
    await click(drawn(page, /^MD3000i/), onCard(page, /^Turn the array on/));
    await expect(drawn(page, /^MD3000i/)).toHaveAttribute('data-state', 'fine');
  },
  'see the same failure on 2025': async (lab) => {
    const { page } = lab;
    await click(button(page, /^Cut the power/));
    await expect(sentence(page)).toContainText('HVNODE02 lost power');
    await lab.advance(300_000);
    await click(button(page, /^Repeat this failure on 2025/));
    await expect(page.getByRole('heading', { level: 1 })).toContainText('2025');
    await expect(sentence(page)).toContainText('HVNODE02');
    await expect(sentence(page).getByRole('heading')).toBeFocused();
    await lab.advance(600_000);
    await expect(sentence(page)).toContainText('HVNODE02 lost power');
    await expect(page.locator('.ending')).toContainText(
      /Wait for the host\s*4\smin|4\smin\s*Wait for the host/,
    );
    await expect(page.locator('.same-failure')).toHaveText(/^On 2008\s1\smin.*On 2025\s5\smin/);
  },
  'begin a lesson on quorum': async ({ page }) => {
    const learn = page.getByRole('dialog', { name: 'Learn' });
    await click(
      button(page, /^Learn$/),
      learn.getByRole('button', { name: /need a witness/ }),
      learn.getByRole('button', { name: 'Why a cluster needs quorum' }),
    );
    await expect(page.getByRole('complementary', { name: 'Why a cluster needs quorum' })).toBeVisible();
  },
  'read the manual': async ({ page }) => {
    const opened = page.context().waitForEvent('page');
    await click(page.getByRole('menuitem', { name: 'Help' }), page.getByRole('menuitem', { name: 'Manual' }));
    await expect((await opened).getByRole('heading', { name: 'Break a cluster' })).toBeVisible();
  },
};

for (const [wish, go] of eachNth(5, Object.entries(WAYS)))
  test(`given the first screen, then three clicks are enough to ${wish}`, async ({ page }) =>
    go(await Lab.open(page)));
