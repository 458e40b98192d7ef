/** The report as a person opens and prints it. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { Lab } from './console.ts';

export const readyReport = async (page: Page): Promise<Locator> => {
  await page.getByRole('button', { name: 'Print report', disabled: false }).waitFor({ timeout: 0 });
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

/** Runs in the page: the texts that lie on one another, or that touch although they are in different cells. */
const collisionsIn = (part: Element): string[] => {
  const lines = [...part.querySelectorAll('*')]
    .filter((one) => one.checkVisibility() && !one.closest('.ui-visually-hidden, svg'))
    .flatMap((one) =>
      [...one.childNodes].flatMap((node) => {
        if (!(node instanceof Text) || !node.data.trim()) return [];
        const range = new Range();
        range.selectNode(node);
        return Array.from(range.getClientRects(), (box) => ({ node, box, cell: one.closest('td, th') }));
      }),
    );
  return lines.flatMap((a, i) =>
    lines.slice(i + 1).flatMap((b) => {
      const across = Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left);
      const down = Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top);
      const isHit = a.node !== b.node && down > 3 && across > (a.cell === b.cell ? 1 : -6);
      return isHit ? `${a.node.data} | ${b.node.data}` : [];
    }),
  );
};

/** Each sheet of a paper fits one page, none of its texts collide, and all are readable. By default, there are no other pages. */
export const expectPaper = async (page: Page, pages?: number): Promise<void> => {
  const window = page.viewportSize()!;
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.setViewportSize(PAPER);
  await page.emulateMedia({ media: 'print' });
  expect(await page.locator('.report-page').evaluateAll(unreadableIn)).toEqual([]);
  for (const sheet of await page.locator('.decision').all()) {
    expect((await sheet.boundingBox())!.height).toBeLessThanOrEqual(PAPER.height);
    expect(await sheet.evaluate(collisionsIn)).toEqual([]);
  }
  for (const text of await page.getByRole('article', { name: 'Proposal', exact: true }).allInnerTexts())
    expect(text.split(/\s+/).length).toBeLessThanOrEqual(325);
  const expected = pages ?? (await page.locator('.decision').count());
  for (const format of ['A4', 'Letter']) expect(pagesIn(await page.pdf({ format }))).toBe(expected);
  await page.emulateMedia({ media: null });
  await page.setViewportSize(window);
};

/** Opens the report from Options, and returns page 1 of the proposal. */
export const openProposal = async (page: Page): Promise<Locator> => {
  await page.getByRole('button', { name: 'Print the proposal…' }).click({ timeout: 0 });
  await readyReport(page);
  return page.getByRole('article', { name: 'Proposal', exact: true });
};
