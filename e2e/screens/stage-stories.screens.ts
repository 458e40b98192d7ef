/** Every story in the built app, with a sheet of its beats and answers, and a talk in real time, with film strips. */
import { expect, test } from '@playwright/test';
import { STORIES } from '../../src/present/story/catalog.ts';
import { Lab } from '../console.ts';
import { Stage } from '../stage.ts';
import { contactSheet, type Picture } from './contact-sheet.ts';

const IN_A_ROW = 4;
const FILM_EVERY_MS = 2_000;

const inRows = (pictures: Picture[]): Picture[][] =>
  pictures.flatMap((_, i) => (i % IN_A_ROW === 0 ? [pictures.slice(i, i + IN_A_ROW)] : []));

for (const { title } of STORIES)
  test(`story on the stage: ${title}`, async ({ page, browser }) => {
    await Lab.visit(page);
    const stage = await Stage.open(page);
    const sheet: Picture[] = [];
    const look = async (name: string) => {
      expect.soft(await stage.faults(), name).toEqual([]);
      sheet.push({ title: name, png: await page.screenshot() });
    };
    await stage.choose(title);
    // A first beat can have something to play.
    await stage.badge.waitFor({ state: 'hidden' });
    const ends: string[][] = [];
    const beats = await stage.screen.getByRole('navigation', { name: 'Beats' }).getByRole('button').count();
    while (ends.length < beats) {
      await expect(page.locator('.stage[data-beat]')).toHaveAttribute('data-beat', String(ends.length + 1));
      await look(`beat ${ends.length + 1}`);
      ends.push(await stage.picture());
      // On the closing board, Next moves the slider.
      await ((await page.getByRole('slider').isVisible()) ? stage.press('Escape') : stage.skip());
    }
    await stage.menu.waitFor();
    const keys = await stage.menu.getByRole('region', { name: 'This story' }).locator('kbd').allInnerTexts();
    await stage.press('Escape');
    for (const key of keys) {
      await stage.skip(key);
      await look(`question ${key}`);
      await stage.press('PageDown');
    }
    await contactSheet(browser, `story ${title}`, inRows(sheet));
    for (const end of ends.toReversed()) {
      expect(await stage.picture()).toEqual(end);
      if (!(await page.getByRole('slider').isVisible())) await stage.press('PageUp');
      while (await page.getByRole('slider').isVisible()) await stage.press('PageUp');
    }
  });

test('a talk with a clicker alone', async ({ page, browser }) => {
  await Lab.visit(page);
  const stage = await Stage.open(page);
  const film: Picture[] = [];
  const watch = async () => {
    for (let isPlaying = true; isPlaying;) {
      isPlaying = await stage.badge.isVisible();
      expect.soft(await stage.faults()).toEqual([]);
      film.push({ title: String(film.length + 1), png: await page.screenshot() });
      await stage.badge.waitFor({ state: 'hidden', timeout: FILM_EVERY_MS }).catch(() => {});
    }
  };
  const answer = async () => {
    const before = await stage.picture();
    await stage.press('b', 'b', 'Escape', 'F5', 'Escape', 'b');
    await stage.badge.waitFor();
    await stage.badge.waitFor({ state: 'hidden', timeout: 90_000 });
    await stage.press('PageDown');
    expect(await stage.picture()).toEqual(before);
  };
  await stage.press('F5');
  for (const title of ['Ten minutes for a board', 'A dead node', 'Quick migration']) {
    await stage.choose(title);
    for (let beat = 1; !(await stage.menu.isVisible()); beat += 1) {
      await watch();
      if (title === 'A dead node' && beat === 4) await answer();
      await stage.press('PageDown');
    }
    await contactSheet(browser, `film ${title}`, inRows(film.splice(0)));
  }
  await stage.choose('Leave the stage');
  await expect(stage.screen).toBeHidden();
});
