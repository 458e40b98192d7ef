/** Uses a build as a learner, a trainer and the owner of a cluster do, and copies what the browser keeps of that. */
import type { Page } from '@playwright/test';
import { Lab } from '../../../e2e/console.ts';
import { closeDebrief, signResult } from '../../../e2e/debrief.ts';
import { chooseInPanel, finishDrill, takeTicket } from '../../../e2e/drills.ts';
import { beginItem } from '../../../e2e/learn.ts';
import { MEASURED, send, VINFO } from '../../../e2e/inventories.ts';
import { dropFiles, editorOf, forTrainers, healEverything, press, savedBy } from '../../../e2e/trainer.ts';
import type { Profile } from '../../../src/simulation/worker/testing/stored-database.ts';
import { dumpLists, readShown } from './dump.ts';

const TITLE = 'The database is down';

const completeFirstLesson = async (lab: Lab): Promise<void> => {
  const { page } = lab;
  const panel = page.getByRole('complementary', { name: 'What a failover costs' });
  await press(page, 'Learn');
  await beginItem(page, 'What a failover costs');
  await panel.getByRole('button', { name: 'About 10 seconds.' }).click();
  for (const next of ['Next step', 'Next: why?']) {
    await panel.getByRole('button', { name: 'Put into the prompt' }).click();
    await page.getByRole('textbox', { name: 'Command' }).filter({ hasText: 'Start-LabFault' }).press('Enter');
    for (const name of ['Skip to the result', next]) await panel.getByRole('button', { name }).click();
  }
  for (const name of [
    'Close PowerShell',
    'Next: one question',
    /^A short network outage/,
    'Leave the lesson',
  ])
    await page.getByRole('button', { name }).click();
  await panel.waitFor({ state: 'hidden' });
};

/** Returns what follows the address of the app in the link of the drill. */
const makeDrill = async (lab: Lab): Promise<string> => {
  const { page } = lab;
  await lab.pause();
  await forTrainers(page, 'New drill');
  await editorOf(page, 'Break something').waitFor();
  await page.keyboard.press('Control+i');
  await lab.injectChosen(
    'application',
    { 'Virtual machine': 'VM-SQL01' },
    'Crash the application of VM-SQL01',
  );
  await editorOf(page, 'Break something').getByRole('listitem').waitFor();
  await lab.advance(60_000);
  await press(page, 'The learner takes over here');
  await editorOf(page, 'Solve it').waitFor();
  await healEverything(lab);
  await editorOf(page, 'Solve it').getByRole('listitem').waitFor();
  await press(page, 'This is the solution');
  await press(editorOf(page, 'Repairs and time'), 'Next');
  await page.getByLabel('Points for: VM-SQL01 is available').waitFor();
  await press(page, 'Next');
  await page.getByLabel('Title').fill(TITLE);
  await page.getByRole('textbox', { name: 'Story' }).fill('Users call.');
  await page.getByRole('textbox', { name: 'Task' }).fill('Bring the database back.');
  await press(page, 'Try out');
  await page.getByRole('list', { name: 'Scores' }).waitFor();
  await press(page, 'Finish the drill');
  await press(page, 'Copy link');
  await page.getByText('Copied').waitFor();
  await press(page, 'Done');
  return new URL(await page.evaluate(() => navigator.clipboard.readText())).hash;
};

const solveAndHandIn = async ({ page }: Lab, link: string): Promise<void> => {
  await page.goto(`./${link}`);
  await press(page, 'Open the drill');
  const panel = page.getByRole('complementary', { name: TITLE });
  await takeTicket(panel);
  await chooseInPanel(panel, 'Repairs', 'Start the application on VM-SQL01');
  await panel.getByRole('button', { name: /^Skip/ }).waitFor();
  await finishDrill(panel);
  const result = await savedBy(await signResult(page, 'A learner'), 'Save result');
  await closeDebrief(page);
  await page
    .getByRole('button', { name: /^Leave/ })
    .first()
    .click();
  await panel.waitFor({ state: 'hidden' });
  await dropFiles(page, { 'result.json': result });
  await page
    .getByRole('dialog', { name: 'Results' })
    .getByRole('button', { name: /100\spoints, passed$/ })
    .waitFor();
  await page.keyboard.press('Escape');
};

const assess = async (lab: Lab): Promise<void> => {
  await lab.show('Assessment');
  await lab.page.getByText('Drop a CSV file').waitFor();
  await send(lab.page, 'paste', MEASURED);
  await lab.page.getByText('Columns and units.').click();
  await lab.page.getByLabel('Unit of Memory', { exact: true }).selectOption('MB');
  await lab.page.getByRole('heading', { name: /^2\sof\s2\sservers/ }).waitFor();
};

const importAndBreak = async (lab: Lab): Promise<void> => {
  const { page } = lab;
  await lab.choose('File', /^Import/);
  await page.getByLabel('Or paste a table').waitFor();
  await send(page, 'drop', VINFO);
  await page.getByRole('button', { name: 'Import and find weak points' }).click();
  await page.waitForURL(/weak-points/);
  await lab.show('Overview');
  await page.getByRole('button', { name: 'Cut the power to 10.0.0.12' }).click();
  await page
    .getByText(/^10\.0\.0\.12 lost power/)
    .first()
    .waitFor();
  await lab.advance(600_000);
};

export const storeProfile = async (page: Page): Promise<Profile> => {
  const lab = await Lab.visit(page);
  await completeFirstLesson(lab);
  const drillLink = await makeDrill(lab);
  await solveAndHandIn(lab, drillLink);
  await assess(lab);
  await importAndBreak(lab);
  const imported = await readShown((path) => lab.read(path));
  // A lesson puts the imported datacenter into My datacenters, and sets it aside.
  await press(page, 'Learn');
  await beginItem(page, 'Quick migration and live migration');
  await page.getByRole('heading', { name: 'Think first' }).waitFor();
  const local = await page.evaluate(() => Object.fromEntries(Object.entries<string>(localStorage)));
  return { databases: await dumpLists(page), local, drillLink, imported };
};
