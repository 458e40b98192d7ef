/** What a visitor waits for first, each in a new profile. Wall time: compare two builds only in turns. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, Locator, Page } from '@playwright/test';
import { Lab } from '../../e2e/console.ts';
import { importWeak } from '../../e2e/inventories.ts';
import { withPage } from '../chromium.ts';
import { infoRow, type Row } from '../row.ts';
import { withWarmServer, type Measure } from './page.ts';
import { goTo, LIMIT_MS, timeUntil, watchFor, type Sight } from './stopwatch.ts';

/** Those of the live window. A figure that is not known yet is a dash. */
const FIGURES: Sight = ['#root .overview-figures', '^[^–]+$'];
const KILL: Sight = ['[role=dialog], [role=alertdialog]', 'the last one back'];
const FATE: Sight = ['.vm-wide, .vm-fate', 'available again'];
/** The line for screen readers, which has the verdict once all failures and fixes are played. */
export const VERDICT: Sight = ['main p.ui-visually-hidden[role=status]', '.'];
export const PRESETS_SHOWN: Sight = ['.target-presets', 'Standard'];
const RECOMMENDATION: Sight = ['main:has([data-best])', ''];
const QUESTIONS: Sight = ['main:has(.cost-question)', '', '[role=progressbar], progress'];

/** How long a visitor looks at the first screen, and then at the view with the control: five seconds in all. */
const [LOOKS_MS, READS_MS] = [3_000, 2_000];

const afterClick = async (control: Locator, sight: Sight): Promise<number> => {
  const page = control.page();
  await sleep(READS_MS);
  const { x, y, width, height } = (await control.boundingBox())!;
  // Like a finger, the pointer does not rest on the control, which would load its code.
  return timeUntil(page, sight, () => page.mouse.click(x + width / 2, y + height / 2));
};

/** In a new profile, so that no wait gains from the code that another one has run. */
const visit = (browser: Browser, url: string, measure: (page: Page) => Promise<number>) =>
  withPage(browser, async (page) => {
    await page.addInitScript(watchFor, [FIGURES, LIMIT_MS] as const);
    await page.goto(url, { waitUntil: 'commit' });
    const figures = await page.evaluate(() => globalThis.waitedMs.then(() => performance.now()));
    await sleep(LOOKS_MS);
    return { figures, ms: await measure(page) };
  });

const linkTo = (page: Page, name: string): Locator =>
  page.getByRole('navigation', { name: 'Navigation' }).locator('a, button').filter({ hasText: name }).last();

export const WAITS: Record<string, (page: Page) => Promise<number>> = {
  'the forecast of Kill': async (page) => {
    await goTo(page, '#/hosts?selected=host:2');
    return afterClick(page.getByRole('button', { name: 'Kill (power loss)…' }), KILL);
  },
  'If its host fails, on opening Virtual Machines': (page) =>
    afterClick(linkTo(page, 'Virtual Machines'), FATE),
  'the verdict of Risks': (page) => afterClick(linkTo(page, 'Plan'), VERDICT),
  'the recommendation of Options': async (page) => {
    await goTo(page, '#/cost');
    return afterClick(page.getByRole('button', { name: /^Standard/ }), RECOMMENDATION);
  },
  'the questions of Options, after an import': async (page) => {
    await importWeak(new Lab(page));
    await goTo(page, '#/cost');
    return afterClick(page.getByRole('button', { name: /^Standard/ }), QUESTIONS);
  },
};

export const waits: Measure =
  async ({ dist }) =>
  (browser) =>
    withWarmServer(dist, async (url) => {
      const rows: Row[] = [];
      let figures = 0;
      for (const [what, measure] of Object.entries(WAITS)) {
        const seen = await visit(browser, url, measure);
        rows.push(infoRow(what, seen.ms, 'ms', 'from a click 5 s after the first screen'));
        ({ figures } = seen);
      }
      return [infoRow('from the address to all four figures', figures, 'ms', 'a new profile'), ...rows];
    });
