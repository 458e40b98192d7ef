/** Shares every sample, story and drill, and opens each file in an empty profile. */
import { expect, test } from '@playwright/test';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { DATACENTERS } from '../../src/console/datacenters/datacenters.ts';
import { sharedDrill } from '../../src/app/sharing/testing/samples.ts';
import { STORIES } from '../../src/present/story/catalog.ts';
import { withContent } from '../../src/lib/one-file/template.ts';
import { writeShared } from '../../src/simulation/replay/files/shared-file.ts';
import { Lab } from '../console.ts';
import { ONE_FILE } from '../one-file.ts';
import { asRecipient, downloaded, shareDatacenter, sharedIn } from '../sharing.ts';
import { Stage } from '../stage.ts';

test.use({ reducedMotion: 'reduce' });

for (const { file } of DATACENTERS)
  test(`shared: the sample ${file}`, async ({ page, browser }) => {
    const lab = await Lab.open(page);
    await lab.runFile(JSON.parse(readFileSync(`public/datacenters/${file}`, 'utf8')), 400_000);
    const path = await shareDatacenter(lab);
    const again = await asRecipient(browser, path, (theirs) => shareDatacenter(theirs.lab));
    expect(await sharedIn(again)).toEqual(await sharedIn(path));
  });

const shareStory = async (stage: Stage) => {
  await expect(stage.page).toHaveURL(/beat=1/);
  return downloaded(stage.page, () => stage.choose('Share the story'));
};

for (const { id } of STORIES)
  test(`shared: the story ${id}`, async ({ page, browser }) => {
    await Lab.saveData(page);
    await page.goto(`./#/overview?story=${id}`);
    const path = await shareStory(new Stage(page));
    const again = await asRecipient(browser, path, (theirs) => shareStory(new Stage(theirs.page)));
    expect(await sharedIn(again)).toEqual(await sharedIn(path));
  });

for (const file of readdirSync('public/drills'))
  test(`shared: the drill ${file}`, async ({ browser }) => {
    const drill = sharedDrill(file.replace('.json', ''));
    const path = test.info().outputPath('drill.html');
    writeFileSync(path, withContent(readFileSync(ONE_FILE, 'utf8'), await writeShared(drill)));
    await asRecipient(browser, path, async ({ page }) => {
      await expect(page.getByText(drill.title, { exact: true }).first()).toBeVisible();
      await expect(page.getByRole('button', { name: 'Take the ticket' })).toBeVisible();
    });
  });
