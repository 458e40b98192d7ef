/** The report as a person opens and prints it. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { Lab } from './console.ts';

export const readyReport = async (page: Page): Promise<Locator> => {
  await page.getByRole('button', { name: 'Print report', disabled: false }).waitFor();
  return page.getByRole('article', { name: 'Incident report' });
};

export const openReport = async (lab: Lab): Promise<Locator> => {
  await lab.choose('File', /^Report/);
  return readyReport(lab.page);
};

export const pagesIn = (pdf: Buffer): number => pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length ?? 0;

/** What A4 and Letter both have between the margins, in CSS pixels. */
const PAPER = { width: 703, height: 965 };

/** Runs in the page: the texts that are printed below 10 pt, or beyond the right edge, for which Chromium would shrink all pages. */
const unreadableIn = (parts: Element[]) =>
  parts
    .flatMap((part) => Array.from(part.querySelectorAll('*')))
    .filter(
      (one) =>
        one.checkVisibility() && [...one.childNodes].some((node) => node instanceof Text && node.data.trim()),
    )
    .map((one) => ({
      text: one.textContent,
      points: 0.75 * one.currentCSSZoom * Number.parseFloat(getComputedStyle(one).fontSize),
      beyond: one.getBoundingClientRect().right - innerWidth,
    }))
    .filter(({ points, beyond }) => points < 9.99 || beyond > 1);

/** The summary fits one page with its picture, and all of Risks and Cost is readable. */
export const expectFirstPage = async (page: Page): Promise<void> => {
  const window = page.viewportSize()!;
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.setViewportSize(PAPER);
  await page.emulateMedia({ media: 'print' });
  const summary = page.getByRole('article', { name: 'Summary' });
  expect((await summary.boundingBox())!.height).toBeLessThanOrEqual(PAPER.height);
  await expect(summary.getByRole('group', { name: /^Picture of/ }).first()).toBeVisible();
  expect(await page.locator('.report-first, .report-page').evaluateAll(unreadableIn)).toEqual([]);
  await page.emulateMedia({ media: null });
  await page.setViewportSize(window);
};
