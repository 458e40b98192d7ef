/** A datacenter leaves a browser as a file or as a link, and comes back in another one. */
import { expect, test, type Page } from '@playwright/test';
import { Lab } from '../console.ts';
import { weeklyStep } from '../weekly.ts';

const choose = async (page: Page, entry: string) => {
  await page.getByRole('menuitem', { name: 'File' }).click();
  await page.getByRole('menuitem', { name: entry }).click();
};

/** Lets a file fall onto the window; `many` times its text. */
const drop = async (page: Page, name: string, text: string, many = 1) => {
  const data = await page.evaluateHandle(
    ([called, part, count]) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([part.repeat(count)], called));
      return transfer;
    },
    [name, text, many] as const,
  );
  // The console accepts files soon after its first picture. A drop that it accepts has no default action any more.
  await expect
    .poll(() =>
      data.evaluate(
        (dataTransfer) =>
          !document.body.dispatchEvent(
            new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }),
          ),
      ),
    )
    .toBe(true);
};

/** Answers the question that a file or a link leads to. */
const confirmOpening = async ({ page }: Lab) => {
  const dialog = page.getByRole('dialog', { name: /^Open Dell/ });
  await expect(dialog).toContainText('began with 4 hosts and 16 virtual machines');
  await expect(dialog.locator(':focus')).toBeVisible();
  await dialog.getByRole('button', { name: /^Open Dell/ }).click();
  await dialog.waitFor({ state: 'hidden' });
};

test('given a datacenter in which something was done, when it is saved, sent as a link and kept, then each copy has its state', async ({
  page,
  browser,
  context,
}) => {
  const lab = await Lab.open(page, '#/virtual-machines');
  await lab.pause();
  await lab.killNode('HVNODE02');
  await lab.pauseVm('VM-WEB01');
  await lab.advance(20_000);

  await test.step('a file that is none says so, and replaces nothing', async () => {
    await drop(page, 'page.html', '<h1>Hello</h1>');
    const dialog = page.getByRole('dialog', { name: 'The file cannot be opened' });
    await expect(dialog).toContainText('was not changed');
    await dialog.getByRole('button', { name: 'Close' }).click();
    await expect(lab.healthyHosts).toHaveCount(3);
  });

  const there = await test.step('its file is opened in another browser', async () => {
    const download = page.waitForEvent('download');
    await choose(page, 'Save…');
    const file = await download;
    expect(file.suggestedFilename()).toBe('Dell high-availability reference configuration.failover-lab');
    const path = test.info().outputPath('saved.failover-lab');
    await file.saveAs(path);

    const other = await Lab.open(await browser.newPage());
    const chooser = other.page.waitForEvent('filechooser');
    await choose(other.page, 'Open…');
    await other.page.getByRole('button', { name: 'Open a file…' }).click();
    await (await chooser).setFiles(path);
    await confirmOpening(other);
    await expect(other.healthyHosts).toHaveCount(3);
    await expect(other.page.getByText('The datacenter was replaced')).toBeHidden();
    expect(await other.hash()).toBe(await lab.hash());
    return other;
  });

  await test.step('a link to a later state asks first, and shows that state', async () => {
    await lab.advance(120_000);
    expect(await there.hash()).not.toBe(await lab.hash());
    await choose(page, 'Share…');
    const shown = page.getByRole('dialog', { name: 'Share' });
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await shown.getByRole('radio', { name: 'A link' }).check();
    await shown.getByRole('button', { name: 'Copy link' }).click();
    await expect(shown.getByText('Copied')).toBeVisible();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    await shown.getByRole('button', { name: 'Close' }).click();

    await there.page.evaluate((address) => (location.href = address), link);
    await confirmOpening(there);
    expect(await there.hash()).toBe(await lab.hash());
    await there.page.close();
  });

  await weeklyStep(
    'it is kept when another one is opened, and can be opened, renamed, copied and deleted',
    async () => {
      const hash = await lab.hash();
      await lab.openDatacenter('Two nodes on a shared SAS array');
      await choose(page, 'Open…');
      const { kept } = lab;
      await expect(kept).toContainText('virtual machines available at 08:0');
      await kept.getByRole('button', { name: 'Open' }).click();
      await expect(lab.healthyHosts).toHaveCount(3);
      expect(await lab.hash()).toBe(hash);

      await lab.pauseVm('VM-FS01');
      const later = await lab.hash();
      await choose(page, 'Open…');
      await expect(kept).toContainText('(currently open)');
      await kept.getByRole('button', { name: 'Rename' }).click();
      await kept.getByRole('textbox').fill('Rehearsal');
      await page.keyboard.press('Enter');
      await kept.getByRole('button', { name: 'Duplicate Rehearsal' }).click();
      await kept.getByRole('button', { name: 'Open Rehearsal (copy)' }).click();
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('Rehearsal (copy)');
      expect(await lab.hash()).toBe(later);

      await page.reload();
      await choose(page, 'Open…');
      await kept.getByRole('button', { name: 'Delete Rehearsal', exact: true }).click();
      await kept.getByRole('button', { name: 'Delete permanently' }).click();
      await expect(kept).toHaveText([/^Rehearsal \(copy\) \(currently open\)/]);
    },
  );
});

test('given files that are far too large, when they are dropped onto the window, then a worker refuses them', async ({
  page,
}) => {
  await Lab.open(page);
  // The page would stand still while it read such a file itself.
  const readInPage = await page.evaluateHandle(() => {
    const ways: string[] = [];
    for (const way of ['arrayBuffer', 'text', 'stream'])
      Object.defineProperty(File.prototype, way, { value: () => ways.push(way) });
    return ways;
  });
  for (const [text, many, reason] of [
    [' ', 64 * 1024 * 1024, 'The file is larger than 32 MB.'],
    [
      `{"format":"failover-lab/1","hosts":[${'{},'.repeat(1_999_999)}{}]}`,
      1,
      'The value is a list with 2000000 entries.',
    ],
  ] as const) {
    await drop(page, 'large.json', text, many);
    const dialog = page.getByRole('dialog', { name: 'The file cannot be opened' });
    await expect(dialog).toContainText(reason);
    await dialog.getByRole('button', { name: 'Close' }).click();
  }
  expect(await readInPage.jsonValue()).toEqual([]);
});
