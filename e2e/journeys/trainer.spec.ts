import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { closeDebrief, debriefOf, signResult } from '../debrief.ts';
import { chooseInPanel, finishDrill, takeTicket } from '../drills.ts';
import {
  csvOf,
  dropFiles,
  edited,
  editorOf,
  forTrainers,
  healEverything,
  press,
  savedBy,
} from '../trainer.ts';
import { weeklyStep } from '../weekly.ts';

const TITLE = '<b>SQL</b> is down';
const STORY = '<img src=x onerror="document.title=1"> Users call.';
const REPAIR = 'Start the application on VM-SQL01';

test('given a drill that a trainer made in the console, when it is solved in another profile, then the result is verified and edited or damaged ones are not', async ({
  page,
  browser,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const lab = await Lab.open(page);
  await lab.pause();

  await test.step('the trainer breaks and solves', async () => {
    await forTrainers(page, 'New drill');
    await editorOf(page, 'Break something').waitFor();
    await page.keyboard.press('Control+i');
    await lab.injectChosen(
      'application',
      { 'Virtual machine': 'VM-SQL01' },
      'Crash the application of VM-SQL01',
    );
    await expect(editorOf(page, 'Break something').getByRole('listitem')).toContainText('VM-SQL01');
    await lab.advance(60_000);
    await press(page, 'The learner takes over here');
    await editorOf(page, 'Solve it').waitFor();
    await healEverything(lab);
    await expect(editorOf(page, 'Solve it').getByRole('listitem')).toHaveCount(1);
    await press(page, 'This is the solution');
    await press(editorOf(page, 'Repairs and time'), 'Next');
    await page.getByLabel('Points for: VM-SQL01 is available').fill('60');
    await expect(page.getByLabel('Points for: All virtual machines')).toHaveValue('10');
    await press(page, 'Next');
  });

  const link = await test.step('the draft survives a reload, is tried out and becomes a link', async () => {
    await page.getByLabel('Title').fill(TITLE);
    await page.getByRole('textbox', { name: 'Story' }).fill(STORY);
    await page.reload();
    await page.getByRole('textbox', { name: 'Task' }).fill('Bring it back.');
    await press(page, 'Try out');
    await expect(page.getByRole('list', { name: 'Scores' })).toHaveText(
      /^Your solution: 100 of 100Doing nothing: 0 of 100Requesting each repair in turn: \d\d? of 100/,
    );
    await press(page, 'Finish the drill');
    await press(page, 'Copy link');
    await page.getByText('Copied').waitFor();
    await press(page, 'Done');
    return page.evaluate(() => navigator.clipboard.readText());
  });

  const result =
    await test.step('a learner solves it in another profile, where its markup is text', async () => {
      const { page: other } = await Lab.open(await browser.newPage(), new URL(link).hash);
      await expect(other.getByRole('dialog', { name: `Drill: ${TITLE}` })).toContainText(STORY);
      await press(other, 'Open the drill');
      const panel = other.getByRole('complementary', { name: TITLE });
      await expect(panel).toContainText(STORY);
      await takeTicket(panel);
      await chooseInPanel(panel, 'Repairs', REPAIR);
      await expect(panel.getByRole('group', { name: 'Log' })).toContainText(REPAIR);
      await finishDrill(panel);
      const saved = await savedBy(await signResult(other, 'Ada'), 'Save result');
      await closeDebrief(other);
      await press(other, 'Learn');
      await press(other, 'My drills');
      await expect(other.getByRole('listitem', { name: TITLE })).toContainText('Best score: 100');
      await other.close();
      return saved;
    });

  await test.step('the trainer drops results, and they last over a reload', async () => {
    const dialog = page.getByRole('dialog', { name: 'Results' });
    await dropFiles(page, {
      'cut.json': result.slice(0, 100),
      'ada.json': result,
      'bob.json': edited(result.replace(/"repairs": \[[^\]]*\]/, '"repairs": []'), { learner: 'Bob' }),
    });
    await expect(dialog.getByRole('alert')).toContainText('cut.json was not read');
    await dialog.getByRole('button', { name: 'Check failed' }).click();
    await expect(dialog).toContainText('The file says 100 points, but playing the attempt again gives 0.');
    await page.reload();
    await forTrainers(page, 'Results');
    await expect(dialog.getByRole('table', { name: 'Learners and items' }).getByRole('row')).toHaveText([
      `2 learnersVerdict${TITLE}`,
      'AdaNot judged100',
      'BobNot judgedCheck failed',
    ]);
    expect(await csvOf(dialog, 'All attempts')).toContain(`Ada,${TITLE},100,Yes,0,`);
  });

  await weeklyStep('the trainer sees what was done, and replays it without earning its score', async () => {
    const dialog = page.getByRole('dialog', { name: 'Results' });
    await press(dialog, 'Ada');
    await dialog.getByText('What Ada did').click();
    await expect(dialog.getByRole('region', { name: 'Ada' })).toContainText(`Requested: ${REPAIR}`);
    await press(dialog, 'Open in the console');
    await expect(debriefOf(page)).toContainText('Result of Ada');
    await expect(debriefOf(page)).not.toContainText('Save result');
    await press(debriefOf(page), 'Replay');
    await page.getByRole('button', { name: 'Back to now' }).waitFor();
    await press(page, 'Learn');
    await press(page, 'My drills');
    await expect(page.getByRole('listitem', { name: TITLE })).toBeVisible();
    await expect(page.getByRole('listitem', { name: TITLE })).not.toContainText('Best score');
  });
});
