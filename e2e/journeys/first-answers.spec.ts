/** What the console loads ahead of the first forecast and of Risks. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { poolWorkers } from '../pool.ts';

// Playwright sees no request that a service worker answers.
test.use({ serviceWorkers: 'block' });

test('given an idle page, then Risks begins in a worker that is already running, and the page loads no engine for it', async ({
  page,
}) => {
  const lab = await Lab.visit(page);
  await page.waitForFunction(() => performance.getEntriesByName('answers prepared').length > 0);
  await expect.poll(() => poolWorkers(page)).toHaveLength(1);
  const [prepared] = poolWorkers(page);
  const requests = await prepared.evaluateHandle(() => {
    const all: string[] = [];
    addEventListener('message', ({ data }) => all.push(JSON.stringify(data)));
    return all;
  });
  const ofPage = await page.context().newCDPSession(page);
  const scripts: string[] = [];
  ofPage.on('Debugger.scriptParsed', ({ url }) => scripts.push(url));

  await lab.show('Risks');
  await expect(page.locator('main p.ui-visually-hidden[role=status]').first()).toHaveText(/\w/);
  expect(await requests.jsonValue()).toContainEqual(expect.stringContaining('"task":"playTable"'));
  await ofPage.send('Debugger.enable');
  expect(scripts).toContainEqual(expect.stringContaining('/risks-'));
  expect(scripts).not.toContainEqual(expect.stringContaining('/actions-and-queries-'));
});

test('given a pool whose script does not arrive, then Risks says so, and answers when it is tried again', async ({
  page,
  context,
}) => {
  await page.addInitScript(() => {
    globalThis.Worker = class extends Worker {
      constructor(url: string | URL, options?: WorkerOptions) {
        super(document.documentElement.dataset.served ? url : 'missing.js', options);
      }
    };
  });
  await context.route('**/missing.js', (route) => route.abort());
  const lab = await Lab.visit(page);
  await lab.show('Risks');
  await expect(page.getByRole('main')).toContainText(/could not be loaded\. The download failed/);
  await page.evaluate(() => (document.documentElement.dataset.served = 'true'));
  await page.getByRole('main').getByRole('button', { name: 'Try again' }).click();
  await expect(page.getByRole('table', { name: 'Services and failures' })).toBeVisible();
});
