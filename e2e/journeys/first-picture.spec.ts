/** The still of index.html, and what the live picture waits for. */
import { expect, test, type Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { serve } from '../../scripts/serve.mjs';
import { LIMITS } from '../../scripts/size-limits.mjs';
import { eachNth } from '../../src/testing/sample-size.ts';
import { Lab } from '../console.ts';

test.use({ reducedMotion: 'no-preference' });

// Playwright sees no request that a service worker answers.
test.use({ serviceWorkers: 'block' });

const firstButton = (page: Page) => page.getByRole('button', { name: 'Cut the power to HVNODE02' });
const livePicture = (page: Page) => page.locator('#root .map-frame');

/** Opens the page without the console's scripts. Returns the function that lets them through. */
const openStill = async (page: Page, hash = '') => {
  const { promise, resolve } = Promise.withResolvers<void>();
  await Lab.saveData(page);
  await page.route('**/assets/*.js', (route) => promise.then(() => route.continue()));
  await page.goto(`./${hash}`, { waitUntil: 'commit' });
  await page.locator('#popups').waitFor({ state: 'attached' });
  // The browser paints nothing until the style sheets have arrived, but a locator would see the unstyled page.
  await page.waitForFunction(() =>
    [...document.querySelectorAll<HTMLLinkElement>('link[rel=stylesheet]')].every(({ sheet }) => sheet),
  );
  return resolve;
};

/** The edges of all that has a class, in the order of the page. The flow of work loads later, and lies over the rest. */
const boxesIn = (page: Page, selector: string) =>
  page.locator(selector).evaluate((window) =>
    [...window.querySelectorAll(':is(.app-top, .app-body, .app-time, .app-now, .app-last) [class]')]
      .filter(
        (one) =>
          one.checkVisibility() &&
          !one.matches('[class*=ui-menu-bar], .ui-tool-button, dd *') &&
          !one.closest('.flow-layer'),
      )
      .map((one) => ({ name: one.getAttribute('class'), box: one.getBoundingClientRect() }))
      .map(({ name, box }) => ({ name, edges: [box.left, box.top, box.right, box.bottom] })),
  );

const SCREENS = [
  { viewport: { width: 1280, height: 720 }, colorScheme: 'light' },
  { viewport: { width: 1440, height: 900 }, colorScheme: 'dark' },
  { viewport: { width: 1920, height: 1080 }, colorScheme: 'light' },
  { viewport: { width: 390, height: 844 }, colorScheme: 'dark', hasTouch: true, isMobile: true },
] as const;

for (const screen of eachNth(3, SCREENS))
  test.describe(`${screen.viewport.width} px wide`, () => {
    test.use(screen);

    test('given the still, when the live window takes over, then nothing moves by more than a pixel', async ({
      page,
    }) => {
      const release = await openStill(page);
      await expect(firstButton(page)).toBeVisible();
      await expect(page.locator('#still .map-node:visible')).toHaveCount(4);
      const still = await boxesIn(page, '#still');
      release();
      await livePicture(page).waitFor();
      const live = await boxesIn(page, '#root');
      expect(live.map(({ name }) => name)).toEqual(still.map(({ name }) => name));
      expect(
        live.filter(({ edges }, i) => edges.some((edge, k) => Math.abs(edge - still[i].edges[k]) > 1)),
      ).toEqual([]);
    });
  });

test('given the still, when its button is pressed twice, then the power is cut once, and the next visit shows no still', async ({
  page,
  context,
}) => {
  const release = await openStill(page);
  await expect(page.getByRole('heading', { name: 'A simulated Hyper-V cluster. Break it.' })).toBeVisible();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await firstButton(page).click();
  release();
  await expect(page.getByRole('main').getByRole('heading', { name: /^Everyone works again/ })).toBeFocused();
  await expect(page.getByRole('combobox', { name: 'Speed' })).toHaveValue('film');
  await expect(page.getByRole('button', { name: '1 active fault' })).toBeVisible();
  await expect(page.getByText(/already/)).toHaveCount(0);

  await page.evaluate(() => localStorage.clear());
  await expectNoStill(await context.newPage());
});

test('given the still, when a host is clicked, then its card opens in the live picture', async ({ page }) => {
  const release = await openStill(page);
  await page.locator('#still .map-node-head:visible', { hasText: 'HVNODE03' }).click();
  release();
  await expect(page.locator('.picture-card')).toContainText('HVNODE03');
});

async function expectNoStill(page: Page, hash = ''): Promise<void> {
  await page.addInitScript(() =>
    new MutationObserver(() => {
      if (document.documentElement.dataset.still === 'shown') document.title = 'shown';
    }).observe(document, { subtree: true, attributeFilter: ['data-still'] }),
  );
  const { promise, resolve } = Promise.withResolvers<void>();
  await page.exposeFunction('guardRan', resolve);
  await page.route('**/still.js', async (route) =>
    route.fulfill({
      contentType: 'text/javascript',
      body: `${await (await route.fetch()).text()};guardRan()`,
    }),
  );
  await openStill(page, hash);
  await promise;
  await expect(page.locator('html')).not.toHaveAttribute('data-still');
  await expect(page.locator('#still')).toBeHidden();
  expect(await page.title()).not.toBe('shown');
}

for (const hash of ['#/hosts', '#/overview?selected=host:1', '#question=witness'])
  test(`given the address ${hash}, then there is no still`, ({ page }) => expectNoStill(page, hash));

test('given a first visit that saves data, then the live picture needs few requests and little script', async ({
  page,
}) => {
  // The server also hears the workers.
  const { server, port } = await serve({ host: '127.0.0.1', port: 0, base: '/', dir: 'dist' });
  const requests: { file: string; at: number }[] = [];
  server.prependListener('request', ({ url = '' }) => requests.push({ file: url, at: Date.now() }));
  await Lab.saveData(page);
  await page.addInitScript(() =>
    new MutationObserver(() => {
      if (document.querySelector('#root .map-frame')) document.body.dataset.drawnAt ??= String(Date.now());
    }).observe(document, { subtree: true, childList: true }),
  );
  try {
    await page.goto(`http://127.0.0.1:${port}/`);
    await livePicture(page).waitFor();
  } finally {
    server.closeAllConnections();
    server.close();
  }
  const drawnAt = Number(await page.locator('body').getAttribute('data-drawn-at'));
  const files = requests
    .filter(({ file, at }) => at <= drawnAt && /\.(js|css)$/.test(file))
    .map(({ file }) => file);
  const script = files
    .filter((file) => file.endsWith('.js'))
    .reduce((sum, file) => sum + gzipSync(readFileSync(`dist${file}`), { level: 9 }).length, 0);
  expect(files).toContainEqual(expect.stringContaining('engine.worker'));
  expect(files.length, files.join(' ')).toBeLessThanOrEqual(LIMITS.requests);
  expect(script, files.join(' ')).toBeLessThanOrEqual(LIMITS.script);
});
