import { expect, test } from '@playwright/test';
import { unzipSync } from 'fflate';
import { readFileSync, writeFileSync } from 'node:fs';
import { Lab } from '../console.ts';
import { finishDrill, takeTicket } from '../drills.ts';
import { beginAgenda, learnOf } from '../learn.ts';
import { asRecipient, downloaded, launch, shareDatacenter, sharedIn } from '../sharing.ts';
import { Stage } from '../stage.ts';
import { forTrainers, press, savedBy } from '../trainer.ts';
import { weeklyStep } from '../weekly.ts';

const MARKUP = '</script><img src=x onerror=alert(1)>';

test('given a shared datacenter, when its file is opened, then it has that state, keeps progress and shares in turn', async ({
  page,
  browser,
}) => {
  const lab = await Lab.open(page);
  const file = JSON.parse(readFileSync('public/datacenters/two-node.json', 'utf8')) as object;
  const orders = [{ at: '1s', do: 'injectFault', fault: 'nodePowerLoss', host: 'NODE1' }];
  await lab.runFile({ ...file, name: MARKUP, orders }, 60_000);
  const path = await shareDatacenter(lab);
  await page.close();

  await asRecipient(browser, path, async ({ page: there, lab: theirs }) => {
    await theirs.clock.waitFor();
    await expect(there.getByRole('heading', { level: 1 })).toHaveText(MARKUP);
    await weeklyStep('it is shared in turn', async () => {
      expect(await sharedIn(await shareDatacenter(theirs))).toEqual(await sharedIn(path));
    });
    await expect(theirs.healthyHosts).toHaveCount(1);
    await theirs.killNode('NODE2');
    await there.reload();
    await expect(there.getByText('You are continuing where you left off').first()).toBeVisible();
    await expect(theirs.healthyHosts).toHaveCount(0);
  });

  await test.step('with damaged content, the app opens and says so', async () => {
    writeFileSync(path, readFileSync(path, 'utf8').replace(/(?<=carried-content">.{100}).{8}/, ''));
    await asRecipient(browser, path, async ({ page: there, lab: theirs }) => {
      const dialog = there.getByRole('dialog', { name: 'The shared content cannot be opened' });
      await expect(dialog.getByRole('alert')).toHaveText('The content is damaged or incomplete.');
      await dialog.getByRole('button', { name: 'Close' }).last().click();
      await expect(theirs.clock).toBeVisible();
    });
  });
});

test('given a shared story, when its file is opened, then the stage shows it, and a reload keeps the beat @weekly', async ({
  page,
  browser,
}) => {
  await Lab.saveData(page);
  await page.goto('./#/overview?story=a-dead-node&beat=2');
  const stage = new Stage(page);
  await stage.screen.waitFor();
  await expect(stage.menu).toBeHidden();
  const path = await downloaded(page, () => stage.choose('Share the story'));
  const sentence = await stage.sentence.innerText();
  await page.close();

  await asRecipient(browser, path, async ({ page: there }) => {
    await expect(there).toHaveURL(/story=shared&beat=1$/);
    const theirs = new Stage(there);
    await theirs.prepared();
    await expect(there.locator('.stage-badge:not(:empty)')).toHaveCount(0);
    await theirs.skip();
    await expect(there).toHaveURL(/beat=2$/);
    await there.reload();
    await expect(theirs.sentence).toHaveText(sentence);
  });
});

test('given an agenda as a SCORM package, when two learners share a browser, then each has their own score, and resumes elsewhere', async ({
  page,
  context,
  browser,
}) => {
  const DRILL = 'Empty a host for repair';
  await Lab.open(page);
  await forTrainers(page, 'Agenda for a class');
  await page.getByLabel('Title').fill(MARKUP);
  await page.getByRole('checkbox', { name: `${DRILL} Drill` }).check();
  const zip = await downloaded(page, () => press(page, 'Save as SCORM package'));
  await page.close();

  const take = async (learner: string, work?: (lab: Lab) => Promise<void>) => {
    const { page: course, finish } = await launch(context, zip, { core: { student_id: learner } }, 'window');
    await expect(learnOf(course)).toContainText('Reported to your learning platform: incomplete.');
    await learnOf(course).getByRole('listitem', { name: DRILL }).getByRole('button').click();
    const panel = course.getByRole('complementary', { name: DRILL });
    await takeTicket(panel);
    await work?.(new Lab(course));
    await finishDrill(panel);
    await expect(course.getByText(/^Reported to your learning platform: score/)).toBeVisible();
    return finish();
  };
  const ada = await take('ada', async (lab) => {
    await lab.find('drain roles HVNODE02');
    await lab.page.getByRole('dialog').locator('.ui-primary').click();
    await lab.page.getByRole('dialog').waitFor({ state: 'hidden' });
  });
  expect(ada.core).toMatchObject({ lesson_status: 'passed', score: { raw: '100' } });

  await weeklyStep('the next learner in that browser has a score of their own', async () => {
    expect((await take('bob')).core).toMatchObject({ lesson_status: 'incomplete', score: { raw: '0' } });
  });

  await weeklyStep(
    'a new attempt in that browser gets nothing from the debrief that is still open',
    async () => {
      const record = { core: { student_id: 'ada', entry: 'ab-initio' } };
      const { page: course, finish } = await launch(context, zip, record, 'window');
      await expect(learnOf(course)).toContainText('Reported to your learning platform: incomplete.');
      expect((await finish()).core).toMatchObject({ lesson_status: 'incomplete', score: { raw: '' } });
    },
  );

  await test.step('one resumes in an empty profile', async () => {
    const elsewhere = await browser.newContext();
    const { page: platform, finish } = await launch(elsewhere, zip, ada, 'frame');
    const step = platform.frameLocator('iframe').getByRole('listitem', { name: DRILL });
    await expect(step).toContainText('passed, 100');
    expect(await finish()).toEqual(ada);
    await elsewhere.close();
  });

  await test.step('without a platform, the page says so, and Hand in works', async () => {
    const path = test.info().outputPath('index.html');
    writeFileSync(path, unzipSync(readFileSync(zip))['index.html']);
    await asRecipient(browser, path, async ({ page: there }) => {
      await beginAgenda(there, 'Cleo');
      await expect(learnOf(there).getByRole('alert')).toContainText('No learning platform was found.');
      await expect(learnOf(there)).toContainText(MARKUP);
      expect(JSON.parse(await savedBy(learnOf(there), 'Hand in'))).toMatchObject({
        learner: 'Cleo',
        items: [{ title: DRILL }],
      });
    });
  });
});
