import { test } from '@playwright/test';
import { classFiles } from '../class.ts';
import { closeDebrief, signResult } from '../debrief.ts';
import { finishDrill, takeTicket } from '../drills.ts';
import { beginAgenda, chooseTopic } from '../learn.ts';
import { dropFiles, edited, editorOf, forTrainers, healEverything, press, savedBy } from '../trainer.ts';
import { tour, type Tour } from './tour.ts';
import { PHONE } from './windows.ts';

/** The editor folds the Actions pane. */
const withActions = async (lab: Tour['lab'], act: () => Promise<void>) => {
  await lab.show('Virtual Machines');
  await lab.act('Expand the Actions pane');
  await act();
  await lab.act('Collapse the Actions pane');
};

const TITLE = 'A node is silent';

const makeDrill = async ({ page, lab, look }: Tour) => {
  await forTrainers(page, 'New drill');
  await lab.killNode('HVNODE01');
  await lab.advance(240_000);
  await editorOf(page, 'Break something').getByRole('listitem').waitFor();
  await look('trainer-break');
  await press(page, 'The learner takes over here');
  await editorOf(page, 'Solve it').waitFor();
  await healEverything(lab);
  await lab.advance(400_000);
  await withActions(lab, () => lab.quickMigrate('VM-SQL01', 'HVNODE01'));
  await editorOf(page, 'Solve it').getByRole('listitem').nth(1).waitFor();
  await look('trainer-solve');
  await press(page, 'This is the solution');
  await editorOf(page, 'Repairs and time').waitFor();
  await look('trainer-repairs');
  await press(page, 'Next');
  await editorOf(page, 'Tick what counts').waitFor();
  await look('trainer-checks');
  await press(page, 'Next');
  await page.getByLabel('Title').fill(TITLE);
  await page
    .getByRole('textbox', { name: 'Story' })
    .fill('Monitoring reports that a node no longer responds.');
  await press(page, 'Try out');
  await page.getByText('The drill has no task.').waitFor();
  await look('trainer-not-ready');
  await press(page, 'Write the texts');
  await page.getByRole('textbox', { name: 'Task' }).fill('Bring the node back into the cluster.');
  await press(page, 'Add a question');
  await page.getByRole('textbox', { name: 'Question', exact: true }).fill('What happened?');
  await page.getByLabel('Answer 1', { exact: true }).fill('The host lost power.');
  await page.getByLabel('Answer 2', { exact: true }).fill('The cluster service stopped.');
  await look('trainer-texts');
  await press(page, 'Try out');
  await press(page, 'Play a typical mistake');
  await editorOf(page, 'Play a typical mistake').waitFor();
  await withActions(lab, () => lab.pauseVm('VM-SQL01'));
  await press(page, 'This is the mistake');
  await page.getByLabel('What went wrong').fill('The node stayed down');
  await page.getByLabel('Feedback').fill('Pausing a virtual machine does not bring a node back.');
  await page.getByText('The drill is ready.').waitFor();
  await look('trainer-try');
};

const collect = async ({ page, look }: Tour, result: string, name: string) => {
  const drill = { identity: 'unknown', title: 'The drill of a colleague' };
  await dropFiles(page, {
    'ada.json': result,
    'bob.json': edited(result, { learner: 'Bob Miller', score: 100 }),
    'cleo.json': edited(result, { learner: 'Cleo', drill }),
    'ada (1).json': result,
    'dan.json': result.slice(0, 90),
  });
  await page.getByText('Added 3 files.').waitFor();
  await press(page, 'Bob Miller');
  await look(name);
};

tour('trainer: make, send and collect', async (given) => {
  const { page, look } = given;
  test.slow();
  await makeDrill(given);
  await press(page, 'Try it as a learner');
  const panel = page.getByRole('complementary', { name: TITLE });
  await takeTicket(panel);
  await finishDrill(panel);
  const result = await savedBy(await signResult(page, 'Ada'), 'Save result');
  await look('trainer-save-result');
  await closeDebrief(page);
  await panel
    .getByRole('button', { name: /^Leave/ })
    .first()
    .click();
  await press(page, 'Finish the drill');
  const file = await savedBy(editorOf(page, 'Send the drill'), 'Save as JSON file');
  await look('trainer-send');
  await press(page, 'Done');
  await dropFiles(page, { 'drill.json': file });
  await page.getByRole('dialog', { name: `Drill: ${TITLE}` }).waitFor();
  await look('trainer-received');
  await press(page, 'Cancel');
  await press(page, 'Learn');
  await chooseTopic(page, 'My drills');
  await press(page, 'Send');
  await page.getByRole('button', { name: 'Copy link' }).waitFor();
  await look('trainer-my-drills');
  await collect(given, result, 'trainer-results');

  await page.setViewportSize(PHONE);
  await look('phone-trainer-results');
  await press(page, 'Close');
  await page.goto('./#/learn');
  await chooseTopic(page, 'My drills');
  await press(page, 'Edit');
  await press(editorOf(page, 'Try out'), 'Back');
  await press(editorOf(page, 'Write the texts'), 'Back');
  await look('phone-trainer-checks');
});

tour('trainer: an agenda, and the grid of a class', async ({ page, look }) => {
  const both = async (name: string) => {
    await look(name);
    const size = page.viewportSize()!;
    await page.setViewportSize(PHONE);
    await look(`phone-${name}`);
    await page.setViewportSize(size);
  };
  await forTrainers(page, 'Agenda for a class');
  await page.getByLabel('Title').fill('Monday afternoon');
  for (const name of ['What a cluster is', 'Bring a host back', 'Empty a host', 'Build a cluster Drill'])
    await page.getByRole('checkbox', { name }).check();
  await page.getByRole('button', { name: 'Copy link' }).waitFor();
  await both('trainer-agenda');
  const agenda = await savedBy(page.getByRole('dialog'), 'Save as JSON file');
  await press(page, 'Close');
  await dropFiles(page, { 'agenda.json': agenda });
  await page.getByRole('button', { name: 'Begin the agenda' }).waitFor();
  await both('learn-agenda-learner');
  await beginAgenda(page, 'Ada Brandt');
  await page.getByRole('button', { name: 'Hand in' }).waitFor();
  await both('learn-agenda');
  await dropFiles(page, classFiles());
  await page.getByText('Added 8 files.').waitFor();
  await both('trainer-class');
  await page.getByText('Change the rule').click();
  await both('trainer-rule');
  await press(page, 'Record to sign…');
  await both('trainer-record');
});

tour('trainer: the agenda for the open datacenter', async ({ page, look }) => {
  await forTrainers(page, 'Agenda for this datacenter');
  await page.getByRole('button', { name: 'Save as HTML file' }).waitFor();
  await look('trainer-own-agenda');
  await page.setViewportSize(PHONE);
  await look('phone-trainer-own-agenda');
});
