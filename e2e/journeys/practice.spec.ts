import { expect, test } from '@playwright/test';
import { OUTCOMES } from '../../src/learn/model/practice.ts';
import { drawCase } from '../../src/learn/practice/draw-case.ts';
import { Lab } from '../console.ts';
import { beginItem } from '../learn.ts';

test('given the quorum practice, when cases are predicted, then the level follows the answers, and the datacenter comes back', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.pause();
  const before = await lab.hash();
  const panel = page.getByRole('complementary', { name: 'Quorum practice' });
  const next = panel.getByRole('button', { name: 'Next case' });
  const predict = async (level: number, number: number, isRight: boolean) => {
    await expect(panel).toContainText(`Level ${level} of 5`);
    const right = OUTCOMES.indexOf(drawCase({ level, number }).outcome);
    await panel
      .getByRole('listitem')
      .getByRole('button')
      .nth((right + Number(!isRight)) % OUTCOMES.length)
      .click();
    await panel.getByRole('heading', { name: 'What happens' }).waitFor();
  };
  await page.getByRole('button', { name: 'Learn' }).click();
  await beginItem(page, 'Quorum practice');

  await test.step('a case plays to its end by itself, and a reload keeps its result', async () => {
    await predict(1, 0, true);
    await lab.setSpeed('100');
    await expect(panel).toContainText('Right.');
    await page.reload();
    await expect(panel).toContainText('Right.');
    await next.click();
  });

  await test.step('a wrong prediction leads back down', async () => {
    await predict(2, 1, false);
    await panel.getByRole('button', { name: 'Skip to the result' }).click();
    await expect(panel).toContainText('Not right.');
    await next.click();
    await expect(panel).toContainText('Level 1 of 5');
  });

  await panel.getByRole('button', { name: 'Leave the practice' }).click();
  await panel.waitFor({ state: 'hidden' });
  expect(await lab.hash()).toBe(before);
});
