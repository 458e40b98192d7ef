import { expect, test } from '@playwright/test';
import { questionFile, FAILURE_QUESTIONS } from '../../src/learn/questions/questions.ts';
import { axeFindings } from '../axe.ts';
import { beginItem } from '../learn.ts';
import { PICTURES } from './contact-sheet.ts';
import { tour } from './tour.ts';

tour('questions: answer and change', async ({ page, lab, look }) => {
  const band = page.getByRole('region', { name: 'Question' });
  const ask = async (asked: string) => {
    const { title } = FAILURE_QUESTIONS.find(({ id }) => id === asked)!;
    await beginItem(page, title);
    await band.getByRole('heading', { name: title }).waitFor();
  };
  await page.getByRole('button', { name: 'Learn', exact: true }).click();
  await ask('no-witness');
  await page.getByRole('button', { name: 'Play', exact: true }).waitFor({ timeout: 60_000 });
  await page.reload();
  await band.waitFor();
  await look('questions-answer');
  await band.getByRole('button', { name: /^Try/ }).click();
  await page.getByRole('heading', { name: /instead of staying down|stays? up/ }).waitFor();
  await look('questions-change');
  await page.keyboard.press('Escape');
  await band.getByRole('button', { name: /^More/ }).click();
  await ask('guest-hangs');

  // A design of the user's own has no answer, even with the name of a question, and only this one is kept.
  await lab.runFile({ ...questionFile(FAILURE_QUESTIONS[1]), orders: [] }, 60_000);
  await page.goto('./#question=unknown');
  await page.getByRole('dialog').getByRole('alert').waitFor();
  await look('questions-unknown');
  await expect(page.getByText(FAILURE_QUESTIONS[1].remedy)).toBeHidden();
  await ask('power-is-back');
  await band.getByRole('button', { name: 'Hide answer' }).click();
  await lab.choose('File', /^Open/);
  const { kept } = lab;
  await expect(kept.filter({ hasText: FAILURE_QUESTIONS[1].name })).toHaveCount(1);
  await expect(kept.filter({ hasText: /no witness|Dell/ })).toHaveCount(0);

  await page.goto('./questions.html');
  await page.screenshot({ path: `${PICTURES}/questions-page.png` });
  expect(await axeFindings(page)).toEqual([]);
});

for (const { id, title } of FAILURE_QUESTIONS)
  test(`questions: in a new browser, ${id} shows its failure within 4 s of the question`, async ({
    page,
  }) => {
    await page.goto('./questions.html');
    await page.getByRole('link', { name: title }).click();
    // The first sentence stands for 3 s. How soon the console starts is measured by the bench.
    await expect(page.getByRole('region', { name: 'Question' })).toContainText(title);
    const start = performance.now();
    // A failed network is a warning until the cluster has noticed it.
    await page.locator('.headline-error, .headline-busy, .headline-warning:has-text("is down")').waitFor();
    const ms = Math.round(performance.now() - start);
    console.log(`${id}: ${ms} ms`);
    expect(ms).toBeLessThan(4_000);
  });
