/** The buttons of a dialog stay in place while its settings, choices and forecast arrive. */
import { expect, test, type Page } from '@playwright/test';
import { eachNth } from '../../src/testing/sample-size.ts';
import { Lab } from '../console.ts';
import { sample } from '../datacenters.ts';

/** What to type into the search, by sample: the dialogs with a forecast of their own, and some generated forms. */
const SEARCHES = {
  reference: [
    'migrate sql01',
    'kill hvnode02',
    'pause hvnode02',
    'start maintenance hvnode02',
    'update cluster hvcluster01',
    'delete vm-sql01',
    'clone sql01',
    'change quorum hvcluster01',
    'heartbeat settings',
    'start sql01',
  ],
  hyperconverged: ['drain hvnode02'],
};

type Watched = { buttonPlaces: Set<number> };

/** Records each place that the row of buttons takes, except in the search itself. */
const watchButtons = (page: Page) =>
  page.evaluate(() => {
    const buttonPlaces = new Set<number>();
    Object.assign(globalThis, { buttonPlaces });
    new MutationObserver(() => {
      const row = document.querySelector('.ui-dialog:not(:has(.search-box)) > .ui-dialog-buttons');
      if (row) buttonPlaces.add(Math.round(row.getBoundingClientRect().bottom));
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
  });

const takePlaces = (page: Page) =>
  page.evaluate(() => {
    const { buttonPlaces } = globalThis as unknown as Watched;
    const places = [...buttonPlaces];
    buttonPlaces.clear();
    return places;
  });

test('given a dialog, when its forecast arrives, then its buttons stay where they were', async ({ page }) => {
  const lab = await Lab.open(page, '#/library');
  const dialog = page.getByRole('dialog');
  await watchButtons(page);
  for (const name of ['reference', 'hyperconverged'] as const) {
    await lab.runFile(sample(name), 3_000);
    for (const words of eachNth(3, SEARCHES[name])) {
      await lab.find(words);
      await dialog.getByRole('button', { name: 'Cancel' }).waitFor();
      // The worker answers in order, so this comes after the answers that the dialog has asked for.
      await lab.read('/jobs');
      await expect(dialog.getByText(/^(Calculating|Loading)/)).toHaveCount(0);
      await page.keyboard.press('Escape');
      await dialog.waitFor({ state: 'hidden' });
      expect(await takePlaces(page), words).toHaveLength(1);
    }
  }
});
