import { expect, test, type BrowserContext, type Locator, type Page } from '@playwright/test';
import { Lab } from '../console.ts';
import { closeDebrief, debriefOf } from '../debrief.ts';
import { finishDrill, takeTicket } from '../drills.ts';
import { beginAgenda, learnOf } from '../learn.ts';
import { csvOf, dropFiles, forTrainers, press, savedBy } from '../trainer.ts';

const DRILL = 'Empty a host for repair';
const LESSON = 'The witness';
const MARKUP = '=<b>Cleo</b>';

const itemOf = (page: Page, title: string): Locator => learnOf(page).getByRole('listitem', { name: title });

const takeDrill = async (page: Page, work?: () => Promise<void>) => {
  await itemOf(page, DRILL).getByRole('button').click();
  const panel = page.getByRole('complementary', { name: DRILL });
  await takeTicket(panel);
  await work?.();
  await finishDrill(panel);
  await page.getByRole('button', { name: `Next: ${LESSON}` }).waitFor();
  await press(page, 'Save result…');
  await expect(debriefOf(page)).toContainText('This drill is on your agenda.');
  await closeDebrief(page);
  await page.goto('./#/learn');
};

const handIn = (page: Page): Promise<string> => savedBy(learnOf(page), 'Hand in');

test('given an agenda that a trainer sends as a link, when three learners hand in, then the grid has each of them once @weekly', async ({
  page,
  browser,
  context,
}) => {
  test.slow();
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await Lab.open(page);

  const link = await test.step('the trainer ticks three items', async () => {
    await forTrainers(page, 'Agenda for a class');
    await page.getByLabel('Title').fill('Monday');
    for (const name of [`${DRILL} Drill`, `${LESSON} Lesson`, 'Build a cluster Drill'])
      await page.getByRole('checkbox', { name }).check();
    await press(page, 'Copy link');
    await page.getByText('Copied').waitFor();
    await press(page, 'Close');
    return page.evaluate(() => navigator.clipboard.readText());
  });

  const join = async (name: string, computer?: BrowserContext) => {
    const lab = await Lab.open(await (computer ?? browser).newPage(), new URL(link).hash);
    await beginAgenda(lab.page, name);
    await expect(itemOf(lab.page, DRILL).getByRole('button')).toBeFocused();
    return lab;
  };

  const computer = await browser.newContext();
  const ofAda =
    await test.step('one learner fails, hands in, passes, reloads and hands in again', async () => {
      const lab = await join('Ada', computer);
      await takeDrill(lab.page);
      const early = await handIn(lab.page);
      await takeDrill(lab.page, async () => {
        await lab.find('drain roles HVNODE02');
        await lab.page.getByRole('dialog').locator('.ui-primary').click();
        await lab.page.getByRole('dialog').waitFor({ state: 'hidden' });
        await lab.advance(300_000);
      });
      // Loads the page anew, without Learn in its address.
      await lab.page.goto('./');
      await closeDebrief(lab.page);
      await press(lab.page, 'Learn');
      await expect(itemOf(lab.page, DRILL)).toContainText('passed, 100');
      const late = await handIn(lab.page);
      await press(learnOf(lab.page), 'Close');
      await press(lab.page, 'Leave the drill');
      await lab.page.getByRole('complementary', { name: DRILL }).waitFor({ state: 'hidden' });
      await lab.page.close();
      return { 'ada.json': late, 'ada-early.json': early };
    });

  const ofOthers = await test.step('the next at that computer gives up, and one does nothing', async () => {
    const { page: bob } = await join('Bob', computer);
    await takeDrill(bob);
    const gaveUp = await handIn(bob);
    await press(learnOf(bob), 'I am someone else');
    await press(bob, 'Continue as Ada');
    await expect(itemOf(bob, DRILL)).toContainText('passed, 100');
    await computer.close();
    const { page: cleo } = await join(MARKUP);
    const idle = await handIn(cleo);
    await cleo.close();
    return { 'bob.json': gaveUp, 'cleo.json': idle };
  });

  const dialog = page.getByRole('dialog', { name: 'Results' });
  await test.step('the grid has three rows, in spite of a damaged file, and lasts over a reload', async () => {
    await dropFiles(page, { 'cut.json': ofAda['ada.json'].slice(0, 200), ...ofAda, ...ofOthers });
    await expect(dialog.getByRole('alert')).toContainText('cut.json was not read');
    await page.reload();
    await forTrainers(page, 'Results');
    await expect(dialog.getByRole('table', { name: 'Learners and items' }).getByRole('row')).toHaveText([
      `3 learnersVerdict${DRILL}${LESSON}Build a cluster`,
      `${MARKUP}Not ready: 3 missingMissingMissingMissing`,
      /^adaNot ready: 2 missing100 \(first 0\)MissingMissing$/i,
      'BobNot ready: 3 missing0MissingMissing',
    ]);
    await expect(dialog.getByRole('table', { name: 'What to go over' })).toContainText(/1\sof\s2.+2$/);
    expect(await csvOf(dialog, 'The grid')).toContain(`'${MARKUP},,,`);
  });

  await test.step('the trainer changes the rule, which lasts over a reload, and prints the record', async () => {
    await dialog.locator('summary', { hasText: 'Change the rule' }).press('Enter');
    for (const name of [LESSON, 'Build a cluster'])
      await dialog.getByRole('checkbox', { name }).press('Space');
    await page.reload();
    await forTrainers(page, 'Results');
    await expect(dialog).toContainText('1 of 3 learners is ready.');
    expect(await csvOf(dialog, 'The grid')).toContain(`,Not ready,${DRILL}: Not passed,Monday,`);
    await press(dialog, 'Record to sign…');
    await page.getByLabel('Record of').selectOption('The class, then each learner');
    await expect(page.getByRole('article')).toHaveCount(5);
    for (const format of ['A4', 'Letter'])
      expect((await page.pdf({ format })).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(5);
    await press(page, 'Back to Results');
  });

  await test.step('the keys lead to a cell, which opens the replay', async () => {
    await dialog.getByRole('button', { name: MARKUP, exact: true }).focus();
    for (const key of ['ArrowDown', 'ArrowDown', 'ArrowRight', 'ArrowRight', 'Enter'])
      await page.keyboard.press(key);
    await expect(debriefOf(page)).toContainText('Result of Bob');
    await press(debriefOf(page), 'Replay');
    await page.getByRole('button', { name: 'Back to now' }).waitFor();
  });
});
