import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { sample } from '../datacenters.ts';
import { settled } from '../layout.ts';
import { Stage } from '../stage.ts';

test('given a clicker, then it plays a story, answers a question, leaves the open datacenter as it was, and brings back what it breaks there', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.pause();
  const hash = await lab.hash();
  const stage = await Stage.open(page);
  await stage.choose('A dead node');
  for (let beat = 0; beat < 3; beat += 1) await stage.skip();
  await expect(stage.sentence).toHaveText(/available again after 1\smin\s37\ss/);
  await settled(page);
  const picture = await stage.picture();
  // A picture follows the size of its window a frame later.
  const expectPicture = (of: Stage) => expect.poll(() => of.picture()).toEqual(picture);

  await stage.choose('What if another');
  await expect(stage.screen.getByRole('button', { name: /^HVNODE03, .*no power/i })).toBeVisible();
  await stage.press('PageUp', 'b');
  await expect(stage.sentence).toHaveText('The screen is black');
  await stage.press('PageDown');
  await expectPicture(stage);

  const second = await stage.secondWindow();
  await second.page.setViewportSize(page.viewportSize()!);
  await expect(page.getByRole('region', { name: 'Notes' })).toContainText('4 of 5: Recovery');
  await expectPicture(second);
  const notCopied = await page.evaluate(() =>
    [...document.styleSheets]
      .flatMap(({ cssRules }) => [...cssRules].map(({ cssText }) => cssText))
      .filter((rule) => /\.stage.*: ;/.test(rule)),
  );
  expect(notCopied).toEqual([]);
  await stage.press('Escape');
  await second.menu.waitFor();
  await expectPicture(second);
  await stage.press('Escape', 'PageDown');
  await expect(second.sentence).toContainText('$8,670');
  await second.page.close();
  await stage.screen.waitFor();
  await stage.press('Shift');
  await stage.screen.getByRole('button', { name: 'Stories and menu' }).click();
  await stage.screen.getByRole('button', { name: 'Close the menu' }).click();
  await stage.screen.getByRole('button', { name: 'Leave the stage' }).click();
  await expect(page.getByRole('button', { name: 'Present', exact: true })).toBeFocused();
  expect(await lab.hash()).toBe(hash);

  await test.step('the stage fails over a lost site, and carries out the plan for a lost array', async () => {
    await lab.runFile(sample('two-sites'), 600_000);
    await Stage.open(page);
    const about = page.locator('#stage-about');
    const figures = page.locator('.stage-figures');
    await stage.choose('A site');
    await expect(stage.screen.getByRole('button', { name: /^Site A, Site lost/ })).toBeVisible();
    await lab.advance(120_000);
    await stage.screen.getByRole('button', { name: 'Bring back…' }).click();
    await expect(about).toContainText(/site failover to Site B .* and lose /);
    await stage.choose('Fail over');
    await expect(stage.screen).toContainText(/failing over|failover/i);
    await lab.advance(3_600_000);
    await expect(figures).toContainText(/16\s*of\s16 available/);
    await expect(stage.screen.getByRole('button', { name: /^Site A, Site lost/ })).toBeVisible();

    await lab.runFile(sample('reference'), 4_000);
    await stage.choose('An array');
    await expect(stage.screen.getByRole('button', { name: /^Storage .*not responding/ })).toBeVisible();
    await lab.advance(120_000);
    await expect(figures).toContainText(/\D0\s*of\s16 available/);
    await stage.choose('Carry out the plan');
    await expect(stage.screen.getByRole('button', { name: /^Storage .*not responding/ })).toBeHidden();
    await lab.advance(900_000);
    await expect(figures).toContainText(/16\s*of\s16 available/);
    await expect(stage.sentence).toContainText('available again');
  });

  await test.step('a switch is the one that Risks names', async () => {
    await stage.choose('A switch');
    await expect(stage.screen.getByRole('button', { name: /VM traffic.*failed/i })).toBeVisible();
  });
});
