/** Browsers that block storage, bypass the service worker or delete data: the console works, and nothing typed is lost. */
import { expect, test, type BrowserContext, type Locator, type Page } from '@playwright/test';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findChromium } from '../../scripts/toolchain.mjs';
import { Lab } from '../console.ts';
import { newDatacenter, toSetup } from '../new-datacenter.ts';
import { menuOpened } from '../keys.ts';

test.describe('where site data is blocked', () => {
  const blocked = test.extend<{ context: BrowserContext }>({
    context: async ({ playwright, launchOptions, baseURL, viewport }, provide) => {
      const profile = await mkdtemp(join(tmpdir(), 'failover-lab-'));
      const preferences = { profile: { default_content_setting_values: { cookies: 2 } } };
      await mkdir(join(profile, 'Default'));
      await writeFile(join(profile, 'Default', 'Preferences'), JSON.stringify(preferences));
      const executablePath = findChromium({ needsProfile: true });
      const options = { ...launchOptions, executablePath, baseURL, viewport };
      const context = await playwright.chromium.launchPersistentContext(profile, options);
      await provide(context);
      await context.close();
      await rm(profile, { recursive: true, force: true, maxRetries: 3 });
    },
  });

  /** The first press only warns. The button that ends in "anyway" replaces the datacenter. */
  const expectQuestion = async (
    lab: Lab,
    dialog: Locator,
    button: string | RegExp,
    anyway = `${button} anyway`,
  ) => {
    const heading = lab.page.getByRole('heading', { level: 1, includeHidden: true });
    const before = await heading.innerText();
    await dialog.getByRole('button', { name: button, exact: true }).click();
    await expect(dialog.getByRole('alert')).toContainText('This browser cannot store the open datacenter.');
    await expect(heading).toHaveText(before);
    await dialog.getByRole('button', { name: anyway }).click();
    await dialog.waitFor({ state: 'hidden' });
  };

  blocked(
    'given no storage, when the whole console is used, then all of it works, and the user is asked before a datacenter is replaced',
    async ({ page }) => {
      const errors: string[] = [];
      page.on('pageerror', ({ message }) => errors.push(message));
      const lab = await Lab.open(page);
      await expect(page.evaluate(() => sessionStorage.length)).rejects.toThrow(/denied/);

      await lab.pause();
      await lab.pauseVm('VM-WEB01');
      await page.getByRole('menuitem', { name: 'View' }).click();
      await menuOpened(page);
      await page.getByRole('menuitem', { name: 'Theme' }).press('ArrowRight');
      await page.getByRole('menuitemradio', { name: 'Dark' }).click();
      await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
      const bar = page.getByRole('separator', { name: 'Size of the navigation pane' });
      await bar.focus();
      const size = await bar.getAttribute('aria-valuenow');
      await bar.press('ArrowRight');
      await expect(bar).not.toHaveAttribute('aria-valuenow', size!);
      for (const view of ['Hosts', 'Storage', 'Jobs', 'Validation', 'Overview'] as const)
        await lab.show(view);
      await lab.killNode('HVNODE02');
      await expect(page.getByRole('region', { name: 'What is happening' })).toContainText(
        'HVNODE02 lost power',
      );

      await lab.choose('File', /^Open/);
      const other = page.getByRole('region', { name: 'Samples' });
      await expectQuestion(
        lab,
        other,
        /^Two nodes on a shared SAS array/,
        'Two nodes on a shared SAS array Open anyway',
      );
      await expect(
        page.getByRole('heading', { level: 1, name: 'Two nodes on a shared SAS array' }),
      ).toBeVisible();

      await lab.pause();
      await lab.killNode('NODE1');
      const made = await toSetup(await newDatacenter(lab));
      await made.getByRole('textbox', { name: 'Name', exact: true }).fill('Branch');
      await expectQuestion(lab, made, 'Save setup');
      await expect(page.getByRole('heading', { level: 1, name: 'Branch' })).toBeVisible();
      expect(errors).toEqual([]);
    },
  );
});

test.describe('where the service worker does not control the page', () => {
  const countLoads = (page: Page): (() => number) => {
    let loads = 0;
    page.on('domcontentloaded', () => (loads += 1));
    return () => loads;
  };

  /** Fails if the page is loaded again meanwhile. */
  const drawFrames = (page: Page, count: number) =>
    page.evaluate(async (frames) => {
      for (let i = 0; i < frames; i += 1) await new Promise(requestAnimationFrame);
    }, count);

  /** Pauses a machine first, so that the API has started, and any reload has begun, before typing. */
  const expectTypedTextToStay = async (lab: Lab, vm: string) => {
    await lab.pauseVm(vm);
    await lab.page.keyboard.press('Control+k');
    await lab.search.fill('typed by hand');
    await drawFrames(lab.page, 120);
    await expect(lab.search).toHaveValue('typed by hand');
  };

  test('given "Bypass for network" in a second tab and then a hard reload, when the user acts and types, then the page does not reload by itself', async ({
    page,
    context,
  }) => {
    // MSW removes its registration with the last page, so another one stays open.
    const first = await Lab.open(page);
    await first.read('/transport');
    const second = await context.newPage();
    const loads = countLoads(second);
    const browser = await context.newCDPSession(second);
    await browser.send('Network.enable');
    await browser.send('Network.setBypassServiceWorker', { bypass: true });
    const lab = await Lab.open(second);
    await expectTypedTextToStay(lab, 'VM-WEB01');
    expect(loads()).toBe(1);

    await browser.send('Network.setBypassServiceWorker', { bypass: false });
    await browser.send('Page.reload', { ignoreCache: true });
    await expect.poll(loads).toBe(2);
    await expectTypedTextToStay(lab, 'VM-WEB02');
    expect(loads()).toBe(2);
    await expect(second.evaluate('failoverLabReady()')).rejects.toThrow(
      'no service worker controls this page',
    );
  });
});

test('given a first visit, when an action is accepted, then the browser is asked to keep the datacenter', async ({
  page,
}) => {
  let requests = 0;
  await page.exposeFunction('persistRequested', () => (requests += 1));
  await page.addInitScript(() => {
    StorageManager.prototype.persist = async () => {
      await (globalThis as unknown as { persistRequested: () => Promise<void> }).persistRequested();
      return false;
    };
  });
  const lab = await Lab.open(page, '#/virtual-machines');
  await lab.pause();
  expect(requests).toBe(0);
  await lab.pauseVm('VM-WEB01');
  await expect.poll(() => requests).toBe(1);
});
