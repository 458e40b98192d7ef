import { test } from '@playwright/test';
import { tour, type Tour } from './tour.ts';
import { PHONE } from './windows.ts';

const lessonThree =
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
    await page.getByRole('button', { name: 'Start with lesson 1' }).waitFor();
    await look(`${prefix}-course`);
    await page.getByRole('button', { name: /Why a cluster needs quorum/ }).click();
    await lookAt('Think first', 'think');
    await click(/^Both continue/);
    await lookAt('Do', 'do');
    await click('Do it for me');
    await click('What if they had continued?');
    await panel.getByRole('figure').waitFor();
    await lookAt('See', 'see');
    await click(/^Next/);
    await lookAt('Why', 'why');
    await click(/^Next: one/);
    await click('Both rooms stop.');
    await panel.getByText('Not right.').waitFor();
    await click(/^Room A continues/);
    await lookAt('Lesson completed', 'check');
  };

tour('learn: the course and a lesson', lessonThree('learn'));

test.describe(() => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });
  tour('phone: the course and a lesson', lessonThree('phone-learn'));
});
