/** The window below 700 px: on a phone, and at 400 % zoom. */
import { expect, test, type Locator } from '@playwright/test';
import { QUESTIONS } from '../../src/learn/questions/questions.ts';
import { eachNth } from '../../src/testing/sample-size.ts';
import { Lab } from '../console.ts';
import { layoutFaults } from '../layout.ts';
import { brokenWords, showView } from '../phone.ts';
import { MAGNIFIED, PHONE } from '../screens/windows.ts';

const expectInSight = (locator: Locator) => expect(locator).toBeInViewport({ ratio: 0.99 });

test.describe(() => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });

  test('given a phone, then the first screen and each question can be read without scrolling, and a tap leads to actions', async ({
    page,
  }) => {
    test.slow();
    const lab = await Lab.open(page);
    const headline = page.getByRole('region', { name: 'What is happening' }).getByRole('heading');
    const faults = async () => [...(await layoutFaults(page)), ...(await brokenWords(page))];
    await expect(headline).toHaveText('A simulated Hyper-V cluster. Break it.');
    await expectInSight(headline);
    await expectInSight(page.getByRole('button', { name: /^Cut the power/ }));
    expect(await faults()).toEqual([]);

    await test.step('a failure neither moves nor shrinks the hosts', async () => {
      const host = page.locator('#root').getByRole('group', { name: 'HVNODE03' });
      const before = await host.boundingBox();
      await page.getByRole('button', { name: /^Cut the power/ }).tap();
      await expect(headline).toContainText('Everyone works again in about');
      await page.getByRole('button', { name: /^Undo/ }).first().waitFor();
      expect(await host.boundingBox()).toEqual(before);
      await page.getByRole('button', { name: /^Undo/ }).first().tap();
      await expect(headline).not.toContainText('Everyone works');
    });

    await showView(page, 'Virtual Machines');
    await page.getByRole('gridcell', { name: 'VM-SQL01', exact: true }).tap();
    for (const name of ['Power', 'Pause'])
      await page.getByRole('dialog', { name: 'Actions' }).getByRole('button', { name }).tap();
    await expect(lab.row('Virtual Machines', 'VM-SQL01')).toContainText('Paused');

    for (const { id, title, answer } of eachNth(3, QUESTIONS)) {
      await page.goto(`./#question=${id}`);
      const band = page.getByRole('region', { name: 'Question' });
      await expectInSight(band.getByRole('heading', { name: title }));
      await expectInSight(band.getByText(answer));
      await expectInSight(headline);
      expect.soft(await brokenWords(page), id).toEqual([]);
    }
  });
});

test('given 400 % zoom, when the search and a menu are opened, then their entries can be seen and clicked', async ({
  page,
}) => {
  await page.setViewportSize(MAGNIFIED);
  await Lab.open(page);
  await page.keyboard.press('Control+k');
  await new Lab(page).search.pressSequentially('kill a node');
  const result = page.getByRole('option').first();
  await expectInSight(result);
  await result.click();
  await page.getByRole('option', { name: /^HVNODE04/ }).click();
  const kill = page.getByRole('button', { name: /^Kill .*HVNODE04/ });
  await kill.scrollIntoViewIfNeeded();
  await expectInSight(kill);
  await kill.click();
  await expect(kill).toBeHidden();
  // A person holds the mouse button for longer than a menu takes to open.
  for (const name of [/^View:/, 'Main menu']) {
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name }).click({ delay: 600 });
    await expectInSight(page.getByRole('menu'));
  }
  await page.getByRole('menuitem', { name: 'File' }).click({ delay: 600 });
  await page.getByRole('menuitem', { name: /^Start over/ }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
});
