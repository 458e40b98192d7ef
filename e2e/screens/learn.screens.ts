import { test } from '@playwright/test';
import { ITEMS } from '../../src/learn/pages/catalog.ts';
import { stationsOf } from '../../src/learn/views/topics/path.ts';
import { beginItem, chooseTopic, expectLearnFits, learnOf } from '../learn.ts';
import { tour, type Tour } from './tour.ts';
import { PHONE, WINDOWS } from './windows.ts';

const quorumLesson =
  (prefix: string) =>
  async ({ page, lab, look }: Tour) => {
    const panel = page.locator('.learn-panel');
    const lookAt = async (heading: string, name: string) => {
      await panel.getByRole('heading', { name: heading, exact: true }).waitFor();
      await lab.advance(1);
      await look(`${prefix}-${name}`);
    };
    const click = (name: string | RegExp) => panel.getByRole('button', { name }).click();
    await page.goto('./#/learn');
    await page.getByRole('button', { name: 'Start the lesson' }).waitFor();
    await look(`${prefix}-topics`);
    await beginItem(page, 'Why a cluster needs quorum');
    await lookAt('Think first', 'think');
    await click(/^Both continue/);
    await lookAt('Do', 'do');
    await click('Do it for me');
    await click('Skip to the result');
    await click('And on Windows Server 2008?');
    await click('What if both had continued?');
    await panel.getByRole('figure').waitFor();
    await lookAt('See', 'see');
    await click(/^Next/);
    await lookAt('Why', 'why');
    await click(/^Next: one/);
    await click('Both rooms stop.');
    await panel.getByText('Not right.').waitFor();
    await click(/^Room A continues/);
    await lookAt('Lesson watched', 'check');
    await click('Next: The witness');
    await panel.getByRole('heading', { name: 'Think first' }).waitFor();
    await page.goto('./#/learn');
    await chooseTopic(page, 'need a witness');
    await learnOf(page).getByRole('button', { name: 'more on this topic' }).click();
    await look(`${prefix}-progress`);
  };

tour('learn: the topics and a lesson', quorumLesson('learn'));

tour('learn: every topic', async ({ page, look }) => {
  await page.goto('./#/learn');
  for (const { id, title } of stationsOf(ITEMS)) {
    await chooseTopic(page, title);
    await page.setViewportSize(WINDOWS.small);
    await expectLearnFits(page);
    await look(`learn-topic-${id}`);
  }
});

test.describe(() => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });
  tour('phone: the topics and a lesson', quorumLesson('phone-learn'));
});
