/** The limits of a page of Plan, and how a person opens its folds and its menu. */
import { expect, type Locator, type Page } from '@playwright/test';
import { settled } from './layout.ts';

const LIMITS = { words: 200, wordsOfRisks: 220, wordsOfOptions: 300, controls: 20 };

/**
 * Runs in the page, so that it must not use anything from outside. A picture, a list, a question, the presets or the cells of Options
 * are one control, the words of a list do not count, and the tab of the open page is no control.
 */
export const countIn = (main: Element) => {
  const isShown = (one: Element): boolean =>
    one.checkVisibility({ checkVisibilityCSS: true }) && one.closest('.ui-visually-hidden') === null;
  const lists = ':is(.target-select, .break-target select)';
  const hidden = [...main.querySelectorAll<HTMLElement>(`.ui-visually-hidden, .ui-grid, ${lists}`)];
  for (const one of hidden) one.style.display = 'none';
  // The text of a closed list would include the choices that it hides.
  const chosen = Array.from(main.querySelectorAll(`${lists} :checked`), (one) => one.textContent);
  // A no-break space inside a figure parts words, too. A sign alone, such as a plus, is none.
  const text = [(main as HTMLElement).innerText, ...chosen].join(' ');
  const words = text.split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word));
  for (const one of hidden) one.style.display = '';
  const all = main.querySelectorAll<HTMLElement>(
    'button, a[href], input, select, textarea, summary, [role=button], [role=slider], [role=listbox], [role=grid]',
  );
  const controls = new Set(
    [...all]
      .filter((one) => isShown(one) && one.ariaCurrent !== 'page')
      .map(
        (one) =>
          one.closest<HTMLElement>(
            one.matches('.options td *')
              ? 'table'
              : '.map-marked, .wiring, .target-presets, .cost-question, [role=radiogroup], .break-faults [role=tablist], .orders-many, .draft-stepper',
          ) ?? one,
      ),
  );
  const scrolling = [main, ...main.querySelectorAll('*')].filter((one) => {
    const { overflowX, overflowY } = getComputedStyle(one);
    const isLarger = one.scrollHeight > one.clientHeight + 1 || one.scrollWidth > one.clientWidth + 1;
    return isShown(one) && !one.matches('.ui-grid') && isLarger && /auto|scroll/.test(overflowX + overflowY);
  });
  return {
    words,
    controls: Array.from(controls, (one) => (one.ariaLabel ?? one.innerText).slice(0, 40)),
    scrolling: scrolling.map((one) => `${one.className}: ${one.scrollHeight} px in ${one.clientHeight}`),
  };
};

/** For a window of 1280 by 720 with all folds closed. `what` names the datacenter in a failure. */
export const expectWithinLimits = async (page: Page, what: string): Promise<void> => {
  await settled(page);
  const { words, controls, scrolling } = await page.locator('main.app-view').evaluate(countIn);
  const usual = (await riskTable(page).isVisible()) ? LIMITS.wordsOfRisks : LIMITS.words;
  const maxWords = (await optionTable(page).isVisible()) ? LIMITS.wordsOfOptions : usual;
  expect.soft(words.length, `${what}: ${words.join(' ')}`).toBeLessThanOrEqual(maxWords);
  expect.soft(controls.length, `${what}: ${controls.join(' | ')}`).toBeLessThanOrEqual(LIMITS.controls);
  expect.soft(scrolling, `${what} scrolls`).toEqual([]);
};

export const openFold = async (page: Page, name: string | RegExp): Promise<Locator> => {
  const button = page.locator('.planning-fold-row').getByRole('button', { name });
  if ((await button.getAttribute('aria-expanded')) === 'false') await button.click();
  return page.locator('.planning-fold');
};

export const closeFold = (page: Page): Promise<void> =>
  page.locator('.planning-fold-row [aria-expanded=true]').click();

export const chooseMore = async (page: Page, name: string | RegExp): Promise<void> => {
  await page.locator('.planning-bar').getByRole('button', { name: 'More', exact: true }).click();
  await page.getByRole('menuitem', { name }).click();
};

/** Waits until Risks has played its table and the fixes. */
export const analyzed = (page: Page): Promise<void> =>
  page
    .locator('.planning-body > p.ui-visually-hidden[role=status]')
    .filter({ hasText: /\w/ })
    .waitFor({ state: 'attached' });

export const riskTable = (page: Page): Locator => page.getByRole('table', { name: 'Services and failures' });

export const riskCard = (page: Page): Locator => page.getByRole('region', { name: 'The chosen failure' });

export const chooseFailure = (page: Page, name: string): Promise<void> =>
  riskTable(page).getByRole('button', { name, exact: true }).click();

export const openRunbook = async (page: Page, failure: string): Promise<void> => {
  await chooseFailure(page, failure);
  await riskCard(page).getByRole('button', { name: 'Runbook' }).click();
};

export const backToRisks = (page: Page): Promise<void> =>
  page.getByRole('button', { name: '‹ Risks' }).click();

export const optionTable = (page: Page): Locator => page.getByRole('table', { name: 'Options', exact: true });

export const bestTotal = (page: Page): Locator => page.locator('[data-best] .option-total');

/** Opens the changes and the bill of a column. */
export const openOption = async (page: Page, name: string): Promise<Locator> => {
  await page.getByRole('button', { name, exact: true }).click();
  return page.getByRole('dialog', { name, exact: true });
};

/** Waits until Options has played every column, and has tried the answers to the facts of an import. */
export const compared = async (page: Page): Promise<void> => {
  await page.locator('.option-total').first().waitFor();
  await page.getByRole('progressbar').first().waitFor({ state: 'hidden', timeout: 0 });
};

export const choosePreset = async (page: Page, name: 'Basic' | 'Standard' | 'Critical'): Promise<void> => {
  await page.getByRole('group', { name: 'Presets' }).getByRole('button', { name }).click();
  await bestTotal(page).waitFor({ timeout: 0 });
  await compared(page);
};

export const openQuestions = (page: Page): Locator => page.locator('.cost-question:not([data-answered])');

/** Gives the first answer to the first open question, or confirms its estimate, and waits for the next questions. */
export const answerNext = async (page: Page): Promise<void> => {
  await openQuestions(page).first().getByRole('button').first().click();
  await page.getByRole('progressbar').first().waitFor();
  await compared(page);
};
