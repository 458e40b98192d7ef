/** The features of the app in a local file. No test may cause a request or an error. */
import { test as base, expect, type Page } from '@playwright/test';
import { debriefOf } from '../debrief.ts';
import { openCard, openDrill, takeTicket } from '../drills.ts';
import { importWeak } from '../inventories.ts';
import { openFile, type OpenedFile } from '../one-file.ts';
import { chooseMore, choosePreset } from '../plan.ts';
import { openReport } from '../report.ts';
import { Stage } from '../stage.ts';

const test = base.extend<{ file: OpenedFile }>({
  file: async ({ context }, provide) => {
    const file = await openFile(context);
    await file.lab.clock.waitFor();
    await provide(file);
    expect([...file.requests, ...file.errors]).toEqual([]);
  },
});

/** All that another local file could read, as text. */
const everythingStored = (page: Page): Promise<string> =>
  page.evaluate(async () => {
    const result = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => (request.onsuccess = () => resolve(request.result)));
    const textOf = async (value: unknown) => {
      if (!(value instanceof ArrayBuffer)) return JSON.stringify(value);
      const unzipped = new Response(new Response(value).body!.pipeThrough(new DecompressionStream('gzip')));
      return unzipped.text().catch(() => new TextDecoder().decode(value));
    };
    const texts = [JSON.stringify(Object.entries(localStorage))];
    for (const { name } of await indexedDB.databases()) {
      const database = await result(indexedDB.open(name!));
      for (const store of database.objectStoreNames)
        for (const value of await result(database.transaction(store).objectStore(store).getAll()))
          texts.push(await textOf(value));
      database.close();
    }
    return texts.join('\n');
  });

test('given an import, then it gets its recommendation, and its names are stored only when the user agrees', async ({
  file: { page, lab },
}) => {
  await importWeak(lab);
  await lab.show('Options');
  await choosePreset(page, 'Standard');
  await expect(page.locator('.planning-headline')).toContainText(/costs \$[\d,]+/);
  await expect(lab.statusBar).toContainText('Real names stay in memory');

  await page.keyboard.press('Alt+p');
  await page.getByRole('textbox', { name: 'Command' }).fill('(Get-VM sql01).Name.ToUpper() + "!"');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('log', { name: 'Output' })).toContainText('SQL01!');
  await lab.openDatacenter('Two nodes on a shared SAS array');
  await lab.choose('File', /^Open/);
  await lab.kept.getByRole('button').first().click();
  await expect(page.getByRole('treeitem', { name: /^esx1/ })).toBeVisible();
  expect(await everythingStored(page)).not.toMatch(/esx1|Get-VM sql01/);

  const asked = page.waitForEvent('dialog');
  await page.evaluate(() => void setTimeout(() => location.reload()));
  await (await asked).dismiss();

  await page.getByRole('button', { name: 'Store real names' }).click();
  await expect(lab.statusBar).not.toContainText('Real names stay in memory');
  expect(await everythingStored(page)).toMatch(/Get-VM sql01.*esx1/s);
  await lab.pauseVm('web01');
  await expect.poll(() => everythingStored(page)).toContain('pauseVm');
  await page.reload();
  await expect(lab.row('Virtual Machines', 'web01')).toContainText('Paused');
  await expect(lab.statusBar).not.toContainText('Real names stay in memory');
});

test('given a sample, when an amount is entered, then it is stored only with a consent that outlasts a crash', async ({
  file: { page, lab },
}) => {
  const enterCost = async (amount: string) => {
    await lab.show('Options');
    await chooseMore(page, 'Change all figures…');
    await page.getByLabel('Cost of a working hour').fill(amount);
    await page.keyboard.press('Enter');
  };
  await enterCost('987654');
  await expect(lab.statusBar).toContainText('as do your amounts');
  await lab.openDatacenter('Two nodes on a shared SAS array');
  expect(await everythingStored(page)).not.toContain('987654');

  await page.getByRole('button', { name: 'Store real names and amounts' }).click();
  await expect.poll(() => everythingStored(page)).toContain('987654');
  // A crash loses what local storage has not written yet.
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await enterCost('876543');
  await expect.poll(() => everythingStored(page)).toContain('876543');
});

test('given a drill, when it is solved, then it is passed', async ({ file: { page, lab } }) => {
  const panel = await openDrill(page, 'Users cannot reach SQL Server');
  const news = page.getByRole('status', { name: 'News of the drill' });
  const reset = async () => {
    await (await openCard(page, 'VM-SQL01')).getByRole('button', { name: 'Power' }).click();
    await page.getByRole('menuitem', { name: /^Reset/ }).click();
  };
  await takeTicket(panel);
  await lab.pause();
  await panel.getByRole('button', { name: 'Answer 2 questions' }).click();
  await panel.getByRole('radio', { name: 'The guest of VM-SQL01 hangs.' }).check();
  await panel.getByRole('button', { name: 'Next question' }).click();
  await panel.getByRole('radio', { name: 'Its resources in the cluster have not failed.' }).check();
  await panel.getByRole('button', { name: 'Done' }).click();
  await reset();
  await page.getByRole('dialog').getByRole('button', { name: 'Ping VM-SQL01 (10 s)' }).click();
  await panel.getByRole('button', { name: 'Skip 10 s to the answer' }).click();
  await expect(news).toContainText('No reply from VM-SQL01.');
  await reset();
  // The drill ends by itself when its time is up, so the clock needs no stopping.
  await lab.setSpeed('max');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(debriefOf(page)).toContainText('100 of 100 Passed');
});

test('given an incident, then its report does not tell where the file lies', async ({
  file: { lab, page },
}) => {
  await page.getByRole('button', { name: /^Cut the power/ }).click();
  await page
    .getByText(/^Everyone works again after/)
    .first()
    .waitFor();
  const report = await openReport(lab);
  await expect(report).toContainText('A link would open on one computer only.');
  expect(await report.innerHTML()).not.toContain('file:');
});

test('given a talk, then it plays in a second window, with its styles', async ({ file: { page } }) => {
  const stage = await Stage.open(page);
  await stage.choose('Ten minutes for a board');
  const first = await stage.sentence.innerText();
  await stage.skip();
  await expect(stage.sentence).not.toHaveText(first);
  const sentence = await stage.sentence.innerText();
  const second = await stage.secondWindow();
  await expect(second.sentence).toHaveText(sentence);
  expect(await second.faults()).toEqual([]);
});

test('given the help of a view, then its page opens, and has links, a history and a way to the console', async ({
  file: { page, lab },
  context,
}) => {
  await lab.show('Library');
  const opened = context.waitForEvent('page');
  await page.getByRole('link', { name: 'Manual' }).click();
  const manual = await opened;
  const title = manual.getByRole('heading', { level: 1 });
  await expect(title).toHaveText('Virtual Machines');
  await manual.getByRole('navigation').getByRole('link', { name: 'Building a cluster' }).click();
  await expect(title).toHaveText('Building a cluster');
  await manual.goBack();
  await expect(title).toHaveText('Virtual Machines');
  await page.close();
  await manual.getByRole('link', { name: 'Open the console' }).click();
  await expect(manual.getByRole('timer')).toBeVisible();
});
