import { expect, test, type FileChooser } from '@playwright/test';
import { Lab } from '../console.ts';
import { beginItem, chooseTopic, expectLearnFits, learnOf } from '../learn.ts';
import { Stage } from '../stage.ts';
import { weeklyStep } from '../weekly.ts';

test('given a datacenter with work in it, when a story is watched and a lesson is taken, then both count and the datacenter comes back', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/virtual-machines');
  const learn = learnOf(page);
  const panel = page.getByRole('complementary', { name: 'What a failover costs' });
  const heading = (name: string) => panel.getByRole('heading', { name, exact: true });
  const press = async (...keys: string[]) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  const see = async () => {
    // The lesson keeps playing, and on a busy computer its result comes before the click.
    await panel.getByRole('button', { name: 'Skip to the result' }).or(heading('See')).click();
    await heading('See').waitFor();
  };
  await lab.pauseVm('VM-WEB01');
  await lab.pause();
  const before = await lab.hash();

  await test.step('the keys alone begin the first lesson, and a command does the step that only looks', async () => {
    const first = page.getByRole('complementary', { name: 'What a cluster is' });
    await page.getByRole('button', { name: 'Learn' }).press('Enter');
    await expect(learn.getByRole('button', { name: 'Start the lesson' })).toBeFocused();
    await press('Enter');
    await expect(first.getByRole('heading', { name: 'Think first' })).toBeFocused();
    await press('Tab', 'Tab', 'Enter');
    await expect(first.getByRole('heading', { name: 'Do', exact: true })).toBeFocused();
    await press('Alt+p');
    await page.getByRole('textbox', { name: 'Command' }).fill('get-clusternode');
    await press('Enter');
    await first.getByRole('heading', { name: 'See' }).waitFor();
    await press('Alt+p');
  });

  await test.step('a host in the tree has the menu of the list', async () => {
    await page.getByRole('treeitem', { name: /^HVNODE02/ }).click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Drain roles' }).waitFor();
    await press('Escape');
    await page.getByRole('button', { name: 'Leave the lesson' }).click();
    await page.getByRole('complementary', { name: 'What a cluster is' }).waitFor({ state: 'hidden' });
  });

  await test.step('the end of a story leads back to Learn, where the next lesson begins', async () => {
    await page.getByRole('button', { name: 'Learn' }).press('Enter');
    await learn.getByRole('button', { name: 'The four-minute wait' }).press('Enter');
    const stage = new Stage(page);
    await expect(stage.sentence).toContainText('Three servers run');
    for (let beat = 0; beat < 4; beat += 1) await stage.skip();
    await learn.getByText('1 of 69 steps').waitFor();
    await expectLearnFits(page);
    await beginItem(page, 'What a failover costs');
    await panel.getByRole('button', { name: 'About 10 seconds.' }).click();
    await heading('Do').waitFor();
  });

  await test.step('the wrong node leaves the step open, and it can be started again', async () => {
    await lab.advance(1_000);
    await expect(panel).not.toContainText('You chose');
    await lab.killNode('HVNODE04');
    await expect(panel).toContainText('You chose “Node power loss: HVNODE04”');
    const again = panel.getByRole('button', { name: /start this step again/i });
    await again.click();
    await again.waitFor({ state: 'hidden' });
    await expect(lab.healthyHosts).toHaveCount(4);
  });

  await test.step('the command at the prompt ends it, and a reload loses nothing', async () => {
    await panel.getByRole('button', { name: 'Put into the prompt' }).click();
    await expect(page.getByRole('textbox', { name: 'Command' })).toBeFocused();
    await press('Enter');
    await see();
    await lab.pause();
    await page.reload();
    await expect(panel).toContainText(/VM-SQL01 is available again after 5\smin\s1\d\ss/);
    await expect(panel.getByRole('definition')).toHaveText(['About 10 seconds.', 'About five minutes.']);
  });

  await test.step('the next step is done in the console, and 2008 is played beside it', async () => {
    await panel.getByRole('button', { name: 'Next step' }).click();
    await heading('Do').waitFor();
    await lab.find('heartbeat settings HVCLUSTER01');
    await page.getByLabel('Resiliency period').fill('30');
    await press('Enter');
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    await lab.advance(1_000);
    await expect(panel).not.toContainText('You chose');
    await lab.killNode('HVNODE04');
    await see();
    await panel.getByRole('button', { name: 'And on Windows Server 2008?' }).click();
    await expect(panel).toContainText(/VM-SQL02 is back after 1\smin/);
  });

  await test.step('a wrong answer gets its feedback, and the right one completes the lesson', async () => {
    await panel.getByRole('button', { name: 'Next: why?' }).click();
    await panel.getByRole('button', { name: 'Next: one question' }).click();
    await panel.getByRole('button', { name: 'Machines would no longer fail over' }).click();
    await expect(panel).toContainText('as soon as the loss is noticed');
    await panel.getByRole('button', { name: /^A short network outage/ }).click();
    await heading('Lesson completed').waitFor();
  });

  await test.step("leaving the topic's drill brings the datacenter back", async () => {
    await panel.getByRole('button', { name: 'Next: Bring a host back' }).click();
    await page.getByRole('complementary', { name: 'Bring a host back' }).waitFor();
    await page.getByRole('button', { name: 'Leave the drill' }).click();
    await lab
      .row('Virtual Machines', 'VM-WEB01')
      .getByRole('gridcell', { name: 'Paused', exact: true })
      .waitFor();
    expect(await lab.hash()).toBe(before);
  });

  await test.step('progress is saved, reset, and loaded only from a sound file', async () => {
    const choose = async (entry: RegExp) => {
      await learn.getByRole('button', { name: 'Progress' }).click();
      await page.getByRole('menuitem', { name: entry }).click();
    };
    const load = async (file: Parameters<FileChooser['setFiles']>[0]) => {
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), choose(/^Load/)]);
      await chooser.setFiles(file);
    };
    await page.getByRole('button', { name: 'Learn' }).click();
    const standing = learn.getByRole('button', { name: /host dies\? 2\sof\s4/ });
    await standing.waitFor();
    const [download] = await Promise.all([page.waitForEvent('download'), choose(/^Save/)]);
    await choose(/^Reset/);
    await standing.waitFor({ state: 'hidden' });
    await load({ name: 'cut.json', mimeType: 'application/json', buffer: Buffer.from('{"format":') });
    await expect(learn.getByRole('alert')).toContainText('cut.json was not loaded. The file is incomplete');
    await load(await download.path());
    await standing.waitFor();
  });

  await test.step('a question counts at its result, and a sample opens', async () => {
    await beginItem(page, 'The switch failed: why did everything stop?');
    await page.getByRole('region', { name: 'Question' }).waitFor();
    await lab.pause();
    await lab.advance(6_000);
    await page.getByRole('button', { name: 'More in Learn…' }).click();
    await chooseTopic(page, 'network or storage');
    await learn.getByRole('button', { name: 'more on this topic' }).click();
    await expect(learn.getByRole('listitem', { name: 'The switch failed' })).toContainText('watched');
    await beginItem(page, 'Two nodes with a cloud witness');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Two nodes with a cloud witness');
  });

  await weeklyStep('one click takes the call, and Learn then offers the next night', async () => {
    await page.getByRole('button', { name: 'Learn' }).click();
    await learn.getByRole('button', { name: 'Take the call' }).click();
    await page.getByText(/^It is 02:08, and your phone rings.+cloud witness/).waitFor();
    await page.goto('./#/learn');
    await learn.getByRole('heading', { name: 'On call, night 2' }).waitFor();
  });
});

test('given a lesson that asks for a guess, then the forecast beside it waits for that guess', async ({
  page,
}) => {
  await Lab.open(page, '#/learn/coming-from-vsphere');
  const guess = page
    .getByRole('complementary')
    .getByRole('button', { name: /minutes/ })
    .first();
  const forecast = page.getByRole('main').getByText(/^If HVNODE\d+ fails/);
  await guess.waitFor();
  await page.getByRole('main').getByText('Needs', { exact: true }).waitFor();
  await expect(forecast).toBeHidden();
  await guess.click();
  await expect(forecast).toBeVisible();
  await expect(page.getByText('Move, Live Migration, Select Node.')).toBeVisible();
});
