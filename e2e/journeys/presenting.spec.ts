import { expect, test } from '@playwright/test';
import { LEADING_STORIES } from '../../src/present/story/catalog.ts';
import { PRESETS } from '../../src/simulation/domain/targets/targets.ts';
import { chooseMore } from '../plan.ts';
import { Lab } from '../console.ts';
import { sample } from '../datacenters.ts';
import { settled } from '../layout.ts';
import { Stage } from '../stage.ts';
import { weeklyStep } from '../weekly.ts';
import { loseNextTask } from '../pool.ts';

test.use({ reducedMotion: 'no-preference' });

test('given a clicker, then it plays a story, answers a question, leaves the open datacenter as it was, and brings back what it breaks there', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.pause();
  const hash = await lab.hash();
  const stage = await Stage.open(page);
  await stage.choose('A dead node');
  for (let beat = 0; beat < 3; beat += 1) await stage.skip();
  await expect(stage.sentence).toHaveText(/Everyone works again after 2\smin\s37\ss/);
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

  await weeklyStep('the stage fails over a lost site, and executes the plan for a lost array', async () => {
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
    await expect(stage.screen.getByRole('button', { name: /not responding$/ })).toBeVisible();
    await lab.advance(120_000);
    await expect(figures).toContainText(/\D0\s*of\s16 available/);
    await stage.choose('Carry out the plan');
    await expect(stage.screen.getByRole('button', { name: /not responding$/ })).toBeHidden();
    await lab.advance(900_000);
    await expect(figures).toContainText(/16\s*of\s16 available/);
    await expect(stage.sentence).toContainText('works again');
  });

  await weeklyStep('a switch is the one that Risks names', async () => {
    await stage.choose('A switch');
    await expect(stage.screen.getByRole('button', { name: /VM traffic.*failed/i })).toBeVisible();
  });
});

test('given a board, then the talk comes first, has few words, and prints on one page with the hourly cost that the audience chose', async ({
  page,
}) => {
  await Lab.open(page);
  await page.setViewportSize({ width: 1280, height: 720 });
  const stage = new Stage(page);
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  const stories = stage.menu.getByRole('region', { name: 'Stories' }).getByRole('button');
  await expect(stories).toHaveCount(LEADING_STORIES.length);
  await expect(stories.first()).toBeFocused();
  await expect(stories.locator('.sketch')).toHaveCount(LEADING_STORIES.length);
  await stage.press('.');
  await expect(stage.sentence).toHaveText('An example: 200 people work with one server.');
  for (let beat = 1; beat < 9; beat += 1) {
    await settled(page);
    const words = (await stage.screen.innerText()).split(/\s+/).filter((word) => /\p{L}{2}/u.test(word));
    expect.soft(words.length, `beat ${beat}: ${words.join(' ')}`).toBeLessThanOrEqual(40);
    await stage.skip();
  }

  await test.step('the clicker moves the slider, and a reload keeps it', async () => {
    await stage.press('PageDown', 'PageDown');
    await expect(page).toHaveURL(/beat=9&hour=10000/);
    await page.reload();
    await expect(stage.screen.getByRole('slider')).toHaveAttribute('aria-valuetext', '$10,000');
    await expect(stage.screen).toContainText(/once in 20\syears/);
    expect(await stage.faults()).toEqual([]);
  });

  await test.step('the handout', async () => {
    await page.evaluate(() => (window.print = () => document.body.setAttribute('data-printed', '')));
    await stage.choose('Print the handout');
    await expect(page.locator('body')).toHaveAttribute('data-printed');
    await expect(page.getByLabel('Handout')).toContainText('$10,000 your choice');
    expect(
      (await page.pdf({ format: 'Letter' })).toString('latin1').match(/\/Type\s*\/Page\b/g),
    ).toHaveLength(1);
  });

  await test.step('a link to a retired story opens the talk, which takes the figures of the presenter', async () => {
    await page.goto('./#/cost?story=does-it-pay&beat=4');
    await expect(page).toHaveURL(/story=ten-minutes-for-a-board&beat=1/);
    await stage.choose('Change all figures');
    await page.getByRole('dialog').getByLabel('Cost of a working hour').fill('9.6k');
    await stage.press('Enter');
    await stage.screen.getByRole('button', { name: 'The choice' }).click();
    await expect(stage.screen).toContainText('$9,600 your figure');
    await expect(stage.screen).toContainText('prices of 2025');
  });

  await test.step('the example leads to Options, whose figures are unchanged', async () => {
    await stage.choose('Present your own decision');
    await chooseMore(page, 'Change all figures…');
    await expect(page.getByRole('dialog').getByLabel('Cost of a working hour')).not.toHaveValue('9,600');
  });
});

test('given targets, when Options presents its proposal, then the talk prints as slides, and opens again from its file', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await page.setViewportSize({ width: 1280, height: 720 });
  await lab.runFile({ ...sample('two-node'), targets: PRESETS.standard.targets, alreadyOwned: true }, 0);
  await page.evaluate(() => (location.hash = '#/cost'));
  const present = page.getByRole('button', { name: 'Present it' });
  const stage = new Stage(page);

  await test.step('while it is prepared, the keyboard can cancel it', async () => {
    await loseNextTask(page, 'decisionStory');
    await present.click();
    await stage.screen.getByRole('progressbar').waitFor();
    await stage.press('PageDown', 'Tab');
    await expect(stage.screen.getByRole('button', { name: 'Cancel' })).toBeFocused();
    await stage.press('Enter');
    await expect(stage.screen).toBeHidden();
  });

  await present.click();
  await expect(stage.sentence).toHaveText(/^Today, we run 4\smachines on 2\shosts/);
  const beats = await stage.screen.getByRole('navigation', { name: 'Beats' }).getByRole('button').count();
  for (let beat = 1; beat < beats; beat += 1) {
    await stage.skip();
    await settled(page);
    expect.soft(await stage.faults(), `beat ${beat + 1}`).toEqual([]);
  }
  await expect(stage.screen).toContainText(/\$[\d,]+\sonce.*In three years\s*\$[\d,]+/);

  await test.step('the slides', async () => {
    await page.evaluate(() => (window.print = () => document.body.setAttribute('data-printed', '')));
    await stage.choose('Print with notes');
    await expect(page.locator('body')).toHaveAttribute('data-printed');
    const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1');
    expect(pdf.match(/\/Type\s*\/Page\b/g)).toHaveLength(beats);
    expect(pdf).toMatch(/MediaBox \[0 0 960 540\]/);
  });

  await test.step('the file', async () => {
    const [download] = await Promise.all([page.waitForEvent('download'), stage.choose('Save the story')]);
    await stage.press('Escape');
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      stage.menu.getByRole('button', { name: 'Open your own story' }).click(),
    ]);
    await chooser.setFiles(await download.path());
    await expect(stage.sentence).toHaveText(/^Today, we run 4\smachines/);
  });
});
