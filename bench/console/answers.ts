/** Every view, and the main dialogs, reports and talks, one after the other in one visit. Wall time, until each is complete. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { Lab } from '../../e2e/console.ts';
import { SECOND } from '../../src/simulation/domain/units.ts';
import { withPage } from '../chromium.ts';
import { infoRow, type Row } from '../row.ts';
import { openLarge, put, startRisks, withWarmServer, type Measure } from './page.ts';
import { goTo, LIMIT_MS, timeUntil, type Sight } from './stopwatch.ts';
import { PRESETS_SHOWN, VERDICT } from './waits.ts';

type Answer = {
  what: string;
  sight: Sight;
  start: (lab: Lab) => Promise<unknown>;
  before?: (lab: Lab) => Promise<unknown>;
};

const BUSY = '[aria-busy=true]';
const DIALOG = ':is([role=dialog], [role=alertdialog])';

/** An element with this text, in which nothing is still being calculated. */
const complete = (selector: string, text = ''): Sight => [
  selector,
  `^(?!.*(Loading|Calculating|Creating the)).*${text}`,
  BUSY,
];

const view = (what: string, hash: string, text = what): Answer => ({
  what,
  sight: complete('main', text),
  start: ({ page }) => goTo(page, hash),
});

const click = (name: string | RegExp) => (lab: Lab) => lab.page.getByRole('button', { name }).first().click();

const dialog = (what: string, start: Answer['start'], from?: string): Answer => ({
  what,
  sight: complete(DIALOG),
  start,
  before: async ({ page }) => from && goTo(page, from),
});

const fromFile = (what: string): Answer => dialog(what, (lab) => lab.choose('File', new RegExp(`^${what}`)));

const REPORT: Sight = [DIALOG, 'The report is ready'];

const section = (title: string): Answer => ({
  what: `Report, ${title}`,
  sight: [`${DIALOG}:has(.report-page[aria-label$="${title}"])`, REPORT[1]],
  before: async (lab) => {
    await lab.choose('File', /^Report/);
    await lab.page.getByRole('group', { name: 'Sections' }).getByLabel('Incident').uncheck();
  },
  start: ({ page }) => page.getByRole('checkbox', { name: title }).click(),
});

const talk = (what: string, story: string): Answer => ({
  what,
  sight: ['.stage-foot:has(.stage-beats):not([aria-busy])', String.raw`\w`],
  before: ({ page }) => goTo(page, '#/overview'),
  start: ({ page }) => goTo(page, `#/overview?story=${story}`),
});

export const ANSWERS: readonly Answer[] = [
  view('Hosts', '#/hosts', 'fails'),
  view('Virtual Machines', '#/virtual-machines', 'available again'),
  { ...view('Storage', '#/storage'), sight: complete('main:has([role=grid][aria-label=Storage])') },
  view('Services', '#/services'),
  view('Library', '#/library'),
  { ...view('Overview', '#/overview'), sight: complete('main:has(.overview-figures)') },
  fromFile('New'),
  fromFile('Open'),
  fromFile('Import'),
  fromFile('Share'),
  section('Change plan'),
  dialog('Search', ({ page }) => page.keyboard.press('Control+k')),
  {
    what: 'Break something',
    sight: complete(`${DIALOG}:has(.break-faults)`),
    start: (lab) => lab.find('Inject a fault'),
  },
  dialog('Migrate', click(/^Migrate/), '#/virtual-machines'),
  dialog('Kill', click(/^Kill/), '#/hosts?selected=host:2'),
  {
    ...view('Outages, after a failover', '#/outages', 'Outages'),
    before: async ({ page }) => {
      await page.getByRole('button', { name: /^Kill/ }).click();
      await page.locator(`${DIALOG} .ui-danger`).click();
      await page.locator(DIALOG).waitFor({ state: 'hidden' });
      await put(page, 'transport', { kind: 'advance', ms: 600 * SECOND });
    },
  },
  { ...view('Events', '#/events'), sight: complete('main:has([role=grid][aria-label=Events])') },
  { ...view('Jobs', '#/jobs'), sight: ['main h2', 'Jobs'] },
  { ...fromFile('Report'), what: 'Report, incident', sight: REPORT },
  section('Validation'),
  dialog('Compare', (lab) => lab.whatIf(/^Compare/)),
  { what: 'Present', sight: complete('main[aria-label=Stage]'), start: click(/^Present$/) },
  talk('the talk for a board', 'ten-minutes-for-a-board'),
  talk('the story of a dead node', 'a-dead-node'),
  { what: 'Risks, verdict', sight: VERDICT, start: ({ page }) => startRisks(page) },
  { what: 'Options, presets', sight: PRESETS_SHOWN, start: ({ page }) => goTo(page, '#/cost') },
  {
    what: 'Options, recommendation',
    sight: ['main:has([data-best])', '', '[role=progressbar], progress'],
    start: click(/^Standard/),
  },
  section('Proposal'),
  section('All failures'),
  dialog('Learn', click(/^Learn$/), '#/library'),
  {
    what: 'starting a lesson',
    sight: ['.learn-panel', String.raw`\w`],
    before: ({ page }) => goTo(page, '#/library').then(() => page.locator('[data-learn]').first().click()),
    start: ({ page }) =>
      page.locator('.path-steps li', { hasText: 'Lesson' }).getByRole('button').first().click(),
  },
];

const REST_MS = 500;

/** Closes what the last answer has opened: the stage with Q, or a dialog. */
const close = async (page: Page): Promise<void> => {
  if (await page.getByRole('main', { name: 'Stage' }).isVisible()) await page.keyboard.press('q');
  else if (await page.locator(DIALOG).isVisible()) await page.keyboard.press('Escape');
  await page.locator(`${DIALOG}, main[aria-label=Stage]`).waitFor({ state: 'hidden' });
};

export const timeAnswer = async (lab: Lab, { sight, start, before }: Answer): Promise<number> => {
  await close(lab.page);
  await before?.(lab);
  await sleep(REST_MS);
  return timeUntil(lab.page, sight, () => start(lab));
};

const answersIn =
  (size: string, prepare?: (page: Page) => Promise<void>): Measure =>
  async ({ dist }) =>
  (browser) =>
    withWarmServer(dist, (url) =>
      withPage(browser, async (page) => {
        const lab = new Lab(page);
        await page.goto(url);
        await lab.clock.waitFor();
        await prepare?.(page);
        await lab.copied();
        const how = `at most ${LIMIT_MS / SECOND} s`;
        const rows: Row[] = [];
        for (const answer of ANSWERS)
          rows.push(infoRow(`${answer.what}, ${size}`, await timeAnswer(lab, answer), 'ms', how));
        return rows;
      }),
    );

export const answers = answersIn('16 VMs');
export const largeAnswers = answersIn('1,600 VMs', openLarge);
