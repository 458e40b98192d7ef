/** The console in one column, as a person handles it with a finger. */
import type { Page } from '@playwright/test';

/** Words of up to 15 letters that begin on one line and end on the next. A hyphen is a fair place to break. */
export const brokenWords = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const broken: string[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      if (node.parentElement!.closest('.ui-visually-hidden')) continue;
      for (const { 0: word, index } of node.textContent!.matchAll(/\b\w{2,15}\b/g)) {
        range.setStart(node, index);
        range.setEnd(node, index + word.length);
        const lines = new Set(
          [...range.getClientRects()].filter(({ width }) => width > 0).map(({ top }) => top),
        );
        if (lines.size > 1) broken.push(`broken: "${word}"`);
      }
    }
    return broken;
  });

export const showView = async (page: Page, title: string): Promise<void> => {
  await page.getByRole('button', { name: /^View: / }).tap();
  await page.getByRole('menuitem', { name: title, exact: true }).tap();
  await page.getByRole('heading', { level: 2, name: title, exact: true }).waitFor();
};

export const chooseInMenu = async (page: Page, ...entries: (string | RegExp)[]): Promise<void> => {
  await page.getByRole('button', { name: 'Main menu' }).tap();
  for (const name of entries) await page.getByRole('menuitem', { name }).last().tap();
};
