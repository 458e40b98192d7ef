/** What the one file refuses, and what it says when it is damaged or cannot store. */
import { expect, test } from '@playwright/test';
import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { packId, type PackName } from '../../src/lib/one-file/format.ts';
import { Lab } from '../console.ts';
import { ONE_FILE, openFile } from '../one-file.ts';

const written = (name: string, html: string): string => {
  writeFileSync(test.info().outputPath(name), html);
  return test.info().outputPath(name);
};

/** Returns the path of a copy that is cut off inside a pack, or has other characters there. */
const damaged = (pack: PackName, how: 'cut' | 'changed'): string => {
  const html = readFileSync(ONE_FILE, 'utf8');
  const at = html.indexOf(`id="${packId(pack)}">`) + 5_000;
  return written('damaged.html', html.slice(0, at) + (how === 'cut' ? '' : `AAAA${html.slice(at + 4)}`));
};

for (const [pack, how] of [
  ['code', 'cut'],
  ['styles', 'changed'],
] as const)
  test(`given a pack of ${pack} that was ${how}, then the file says that it is damaged`, async ({
    context,
  }) => {
    const { page } = await openFile(context, damaged(pack, how));
    await expect(page.getByRole('main')).toContainText('This file is damaged or incomplete.');
  });

test('given damaged samples, then the app opens, blames no server, and does not pass the damage on', async ({
  context,
}) => {
  const { page, lab } = await openFile(context, damaged('data', 'changed'));
  await lab.choose('File', /^Open/);
  await page.getByRole('region', { name: 'Samples' }).getByRole('button').nth(1).click();
  await expect(page.getByRole('alert')).toContainText('This file of Failover Lab may be damaged.');
  await expect(page.getByRole('alert')).not.toContainText('server');
  await page.keyboard.press('Escape');
  await lab.choose('Help', /^Download as one file/);
  await page.getByRole('button', { name: 'Download failover-lab.html' }).click();
  await expect(page.getByRole('alert')).toContainText('The file could not be downloaded.');
});

test('given markup that names the server of these tests, then the policy refuses each request', async ({
  context,
  baseURL,
}) => {
  const { page, lab } = await openFile(context);
  await lab.clock.waitFor();
  const refused = await page.evaluate((address) => {
    const directives = new Set<string>();
    document.body.insertAdjacentHTML(
      'beforeend',
      `<img src="${address}" onerror="0"><link rel="stylesheet" href="${address}"><iframe src="${address}"></iframe>`,
    );
    navigator.sendBeacon(address);
    return new Promise((resolve) =>
      addEventListener('securitypolicyviolation', ({ effectiveDirective }) => {
        if (directives.add(effectiveDirective).size === 5) resolve([...directives].toSorted());
      }),
    );
  }, baseURL!);
  expect(refused).toEqual(['connect-src', 'frame-src', 'img-src', 'script-src-attr', 'style-src-elem']);
});

test('given a sandbox without storage, then the page says so before any work', async ({ context }) => {
  const frame = `<iframe sandbox="allow-scripts" width="1400" height="860" src="${pathToFileURL(ONE_FILE).href}"></iframe>`;
  const { page } = await openFile(context, written('sandbox.html', frame));
  await expect(page.frameLocator('iframe').getByText(/cannot store data for this page/)).toBeVisible();
});

test('given the served app, then it downloads the file only when Help is asked for it', async ({
  page,
  context,
}) => {
  const downloads: string[] = [];
  context.on('request', (request) => {
    if (request.url().includes('failover-lab.html')) downloads.push(request.url());
  });
  const lab = await Lab.visit(page);
  await lab.copied();
  await lab.choose('Help', /^Download as one file/);
  expect(downloads).toEqual([]);
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download failover-lab.html' }).click();
  expect(readFileSync(await (await saved).path()).equals(readFileSync(ONE_FILE))).toBe(true);
});
