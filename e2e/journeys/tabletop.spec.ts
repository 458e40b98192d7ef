/** A facilitator leads a room through a disaster. */
import { expect, test } from '@playwright/test';
import { axeFindings } from '../axe.ts';
import { Lab } from '../console.ts';
import { ONE_FILE, openFile } from '../one-file.ts';
import { openRunbook } from '../plan.ts';
import { answerAll, chooseAnswer, goOn, nextScene, stageIn } from '../tabletop.ts';

test('given the runbook of a fire, when a room decides, then its notes survive a reload, and a decision can be kept', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.openDatacenter('Clinic');
  await lab.show('Risks');
  await openRunbook(page, 'Fire');
  await page.getByRole('button', { name: 'Tabletop exercise' }).click();
  await page.getByLabel('Participants').fill('Management and IT');
  await page.keyboard.press('PageDown');

  await test.step('the cards tell their consequences only after a choice', async () => {
    expect(await nextScene(page)).toBe('alarm');
    await expect(stageIn(page)).not.toContainText('later');
    await chooseAnswer(page, 2);
    await expect(page.getByRole('button', { name: /^A manager, 1 h/, pressed: true })).toContainText(
      '1 h later',
    );
    expect(await axeFindings(page)).toEqual([]);
    await goOn(page, 'alarm');
  });

  await test.step('what the facilitator types in the first window survives a reload', async () => {
    expect(await nextScene(page)).toBe('hardware');
    await page.keyboard.press('w');
    await page.getByLabel('Note on Hardware').pressSequentially('Buy 2 quickly.');
    await page.getByLabel('Owner of action 1').fill('Finance');
    const stored = () =>
      page.evaluate(async () => {
        const request = indexedDB.open(`failover-lab tabletops ${new URL('.', document.baseURI).pathname}`);
        await new Promise((opened) => request.addEventListener('success', opened));
        const all = request.result.transaction('about').objectStore('about').getAll();
        await new Promise((read) => all.addEventListener('success', read));
        request.result.close();
        return JSON.stringify(all.result);
      });
    await expect.poll(stored).toContain('Finance');
    await page.reload();
    expect(await nextScene(page)).toBe('hardware');
    await answerAll(page, 1);
  });

  await test.step('the ending keeps the wait, and the record has the same result', async () => {
    const headline = await stageIn(page).getByRole('heading', { level: 1 }).innerText();
    await page.getByRole('button', { name: 'Keep in the runbook' }).click();
    await expect(stageIn(page)).toContainText('Kept in the runbook');
    const { runbook } = await lab.read<{ runbook?: object }>('/datacenter/setup');
    expect(runbook).toMatchObject({ steps: [{ minutes: 60, timing: 'blocking', failures: ['site'] }] });
    await page.getByRole('button', { name: 'Print the record…' }).click();
    const pages = page.getByRole('region', { name: 'Pages' });
    for (const text of [headline, 'Management and IT', 'Buy 2 quickly.', 'Finance'])
      await expect(pages).toContainText(text);
    expect(
      (await page.pdf({ format: 'Letter' })).toString('latin1').match(/\/Type\s*\/Page\b/g),
    ).toHaveLength(2);
  });
});

test('given the one file, when Present starts the exercise, then it plays to its result, and stores nothing without consent', async ({
  context,
}) => {
  const { page, errors, requests } = await openFile(context, ONE_FILE);
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await page.getByRole('button', { name: 'Tabletop exercise…' }).click();
  await expect(page.getByRole('dialog')).toContainText('A reload would lose the exercise.');
  await page.keyboard.press('PageDown');
  await answerAll(page, 2);
  await expect(stageIn(page)).toContainText('lost with our decisions');
  await page.reload();
  await expect(page.getByRole('dialog')).toContainText('no longer stored');
  expect([errors, requests]).toEqual([[], []]);
});
