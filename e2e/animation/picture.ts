/** Takes one picture of `docs/pictures`. Its test has the name of its file, so that `-g` can choose it. */
import { writeFileSync } from 'node:fs';
import { expect, test, type Locator, type Page } from '@playwright/test';
import { Lab } from '../console.ts';
import { sample } from '../datacenters.ts';
import { settled } from '../layout.ts';
import { smallPng } from './png.ts';

/** The datacenter is paused at `at`, so that each renewal shows the same moment. */
type Start = { file?: object; at?: number };
/** Leads to the screen, and returns the part to photograph: the smaller it is, the larger its text is in the manual. */
type Scene = (on: { lab: Lab; page: Page; dialog: Locator; view: Locator }) => Promise<Locator | Page>;

/** For a part whose text would touch the edge of the picture. */
export const withMargin = async (part: Locator): Promise<Locator> => {
  await part.evaluate(({ style }) => Object.assign(style, { padding: '24px', maxWidth: 'none' }));
  return part;
};

/** A sheet of the report as it is printed. Its dialog shows only a part at a time. */
export const onPaper = async (sheet: Locator): Promise<Locator> => {
  await sheet.page().setViewportSize({ width: 750, height: 1200 });
  await sheet.page().emulateMedia({ media: 'print' });
  return withMargin(sheet);
};

export const picture = (
  name: string,
  { file = sample('reference'), at = 20_000 }: Start,
  scene: Scene,
): void =>
  test(`${name}.png`, async ({ page }) => {
    const lab = await Lab.open(page);
    await lab.runFile(file, at);
    const part = await scene({
      lab,
      page,
      dialog: page.getByRole('dialog').last(),
      view: page.getByRole('main'),
    });
    await page.mouse.move(0, 0);
    await settled(page);
    await expect(page.locator('[aria-busy=true]:visible')).toHaveCount(0);
    const png = smallPng(await part.screenshot({ animations: 'disabled' }));
    writeFileSync(new URL(`../../docs/pictures/${name}.png`, import.meta.url), png);
  });
