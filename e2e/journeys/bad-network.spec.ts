/** Whatever the network does, the console becomes whole once it has recovered, and then needs no server. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test as base, type Page } from '@playwright/test';
import { keyedRandom } from '../../src/simulation/engine/kernel/random.ts';
import type { FileList } from '../../src/simulation/protocol/offline-copy.ts';
import { FAULTS, startProxy, writeNextBuild } from '../bad-network.ts';
import { Lab, type ViewTitle } from '../console.ts';
import { exceedQuota } from '../stored.ts';

const DIST = process.env.E2E_DIST ?? 'dist';
const SEED = process.env.SEED ?? 'bad network';

type Network = Awaited<ReturnType<typeof startProxy>>;

const test = base.extend<{ network: Network }>({
  network: async ({ context }, run) => {
    const errors: string[] = [];
    context.on('weberror', (it) => errors.push(it.error().message));
    const network = await startProxy(DIST);
    await run(network);
    network.close();
    expect(errors).toEqual([]);
  },
});

const VIEWS: readonly ViewTitle[] = [
  'Hosts',
  'Virtual Machines',
  'Storage',
  'Services',
  'Library',
  'Jobs',
  'Events',
  'Outages',
  'Risks',
  'Options',
  'Validation',
  'Overview',
];

const filesOf = (dir: string) =>
  (JSON.parse(readFileSync(join(dir, 'files.json'), 'utf8')) as FileList).files.toSorted();

const copiedFiles = (page: Page) =>
  page.evaluate(async () => {
    const names = (await caches.keys()).filter((name) => name.startsWith('failover-lab '));
    const keys = await Promise.all(names.map(async (name) => (await caches.open(name)).keys()));
    const files = keys.flat().map(({ url }) => new URL(url).pathname.replace('/lab/', ''));
    return files.filter((file) => file !== 'files.json').toSorted();
  });

/** The classes that have a rule of their own in the build, except in the still, which repeats those of others. */
const styledClasses = () =>
  readdirSync(join(DIST, 'assets'))
    .filter((name) => name.endsWith('.css') && !name.startsWith('still-'))
    .flatMap((name) => [
      ...readFileSync(join(DIST, 'assets', name), 'utf8').matchAll(/(?<=^|\})\.([\w-]+)\{/g),
    ])
    .map(([, name]) => name);

/** Returns what shows that the page is not whole: an error, a placeholder, or a class whose rule has not arrived. */
const gapsIn = (page: Page, classes: string[]) =>
  page.evaluate((styled) => {
    const textOf = (sheet: CSSStyleSheet) => {
      try {
        return Array.from(sheet.cssRules, ({ cssText }) => cssText).join('\n');
      } catch {
        return '';
      }
    };
    const loaded = new Set(
      Array.from(document.styleSheets, textOf)
        .join('\n')
        .match(/(?<=^\.)[\w-]+/gm),
    );
    return [
      ...styled.filter((name) => !loaded.has(name) && document.querySelector(`#root .${name}`)),
      ...(document.body.innerText.match(/.*(could not be (loaded|shown|started)|Loading…).*/g) ?? []),
    ];
  }, classes);

const expectWhole = async (lab: Lab, views: readonly ViewTitle[]) => {
  const classes = styledClasses();
  for (const view of views) {
    await lab.show(view);
    await expect.poll(() => gapsIn(lab.page, classes), { message: view }).toEqual([]);
  }
};

/** Leaving the page ends its shared worker, so nothing is left that the copy does not have. */
const leave = async (page: Page) => {
  await page.goto('about:blank');
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
};

const reopen = async (page: Page, url: string) => {
  await leave(page);
  await page.goto(url);
  await new Lab(page).clock.waitFor();
};

const buildOf = async (page: Page) => (await page.locator('html').getAttribute('data-build')) ?? 'first';

/** Room for two copies. Chromium remembers the room for a while, and only a larger write makes it look again. */
const ROOM = 100_000_000;

/** Sets a quota before the first visit. Returns the last step of a journey, which needs a paused clock. */
const limitQuota = async (page: Page, network: Network) => {
  const browser = await page.context().newCDPSession(page);
  const leaveRoom = (quotaSize: number) =>
    browser.send('Storage.overrideQuotaForOrigin', { origin: new URL(network.url).origin, quotaSize });
  await leaveRoom(ROOM);
  const lab = new Lab(page);
  return (vm: string) =>
    test.step('the quota falls below what is used: the copy goes, and the work stays', async () => {
      network.treat('passed');
      await lab.copied();
      await leaveRoom(3_000_000);
      expect(await exceedQuota(page, ROOM)).toBeDefined();
      await lab.pauseVm(vm);
      await expect(lab.statusBar.getByText(/no disk space/)).toBeHidden();
      expect(await copiedFiles(page)).toEqual([]);
      const latest = await lab.hash();
      await reopen(page, network.url);
      expect(await lab.hash()).toBe(latest);
      // A copy that does not fit is given up.
      await lab.copied();
      expect(await copiedFiles(page)).toEqual([]);
    });
};

test('given each known failure of loading, when the network recovers, then the console is whole, and so is its copy', async ({
  page,
  context,
  network,
}) => {
  const lab = new Lab(page);
  const lowerQuota = await limitQuota(page, network);
  const failed = (file: RegExp) => network.requests.some((it) => it.fate !== 'passed' && file.test(it.file));
  const isLate = (file: string) => /^(assets\/library-view-|stories\/)/.test(file);
  // On a busy machine, the first two steps last so long that the copy would already have this file.
  const OF_HOSTS = /^assets\/hosts-[\w-]{8}\.css$/;
  const isWithheld = (file: string) => isLate(file) || OF_HOSTS.test(file);

  await test.step('each file that the console requests to start fails at first', async () => {
    const OF_THE_START = /^(assets\/(engine|simulation|_virtual_first|start-api|msw)|api-worker|mockService)/;
    const attempts = new Map<string, number>();
    network.treat((file) => {
      attempts.set(file, (attempts.get(file) ?? 0) + 1);
      // The worker is started as a shared one first.
      const failures = file.startsWith('assets/engine.worker') ? 3 : 1;
      return isWithheld(file) || (OF_THE_START.test(file) && attempts.get(file)! <= failures)
        ? 'refused'
        : 'passed';
    });
    await page.goto(network.url);
    await expect.poll(() => attempts.get('')).toBeGreaterThan(1);
    await page.waitForFunction(
      () => performance.getEntriesByType('navigation')[0].toJSON().type === 'reload',
    );
    await lab.clock.waitFor();
    await page.evaluate('failoverLabReady()');
    await expect.poll(() => gapsIn(page, styledClasses())).toEqual([]);
  });

  await test.step('the code that opens a stored datacenter is refused at first', async () => {
    network.treat((file) => (isWithheld(file) || file.startsWith('assets/resume-') ? 'refused' : 'passed'));
    await leave(page);
    await page.goto(network.url);
    await page.getByText('A download failed, and is being tried again').waitFor();
    network.treat((file) => (isWithheld(file) ? 'refused' : 'passed'));
    await lab.clock.waitFor();
    // The next step drops the connection, which must not hit the parts that load after the first picture.
    await page.waitForFunction(() => performance.getEntriesByName('answers prepared').length > 0);
  });

  await test.step('the server answers 503 while the copy is made, and the connection drops while Hosts is opened', async () => {
    network.treat('dropped');
    await page
      .getByRole('navigation', { name: 'Navigation' })
      .getByRole('link', { name: /^Hosts/ })
      .click();
    await page.getByRole('main').getByText('The download failed').waitFor();
    expect(failed(OF_HOSTS)).toBe(true);
    network.treat((file) => (isLate(file) ? 'refused' : 'passed'));
    await page.getByRole('main').getByRole('button', { name: 'Try again' }).click();
    await expectWhole(lab, ['Hosts']);
    await expect.poll(() => failed(/^assets\/library-view-/)).toBe(true);
    expect(await page.evaluate(() => performance.getEntriesByName('all files copied'))).toEqual([]);
    network.treat('passed');
    await lab.copied();
    expect(await copiedFiles(page)).toEqual(filesOf(DIST));
  });

  const next = writeNextBuild(DIST, test.info().outputPath('next'));
  await test.step('a new build arrives only in part: it does not start, and the old one needs no server', async () => {
    await network.publish(next);
    network.treat((file) => (isLate(file) ? 'truncated' : 'passed'));
    const second = await context.newPage();
    await second.goto(network.url);
    await expect.poll(() => failed(/^assets\/library-view-next/)).toBe(true);
    expect(await buildOf(second)).toBe('first');
    await second.close();
    network.treat('dropped');
    await reopen(page, network.url);
    expect(await buildOf(page)).toBe('first');
    await expectWhole(lab, ['Library', 'Overview']);
  });

  await test.step('the rest arrives: a reload shows the new build, and the old files go', async () => {
    network.treat('passed');
    await lab.copied();
    // The old console has not lost its files.
    await expectWhole(lab, ['Storage']);
    await reopen(page, network.url);
    expect(await buildOf(page)).toBe('next');
    await lab.copied();
    expect(await copiedFiles(page)).toEqual(filesOf(next));
  });

  await test.step('without the server, a talk, a sample and the manual open', async () => {
    network.treat('dropped');
    await page.evaluate(() => (location.hash = '#/overview?story=ten-minutes-for-a-board'));
    await expect(page.getByText(/people work with one server/).first()).toBeVisible();
    await reopen(page, network.url);
    await lab.openDatacenter('Two nodes on a shared SAS array');
    const manual = await context.newPage();
    await manual.goto(`${network.url}manual/?view=Overview`);
    await expect(manual.getByRole('heading', { level: 1 })).toHaveText('Overview');
    await manual.getByRole('searchbox').fill('quorum');
    await manual.getByRole('search').getByRole('link').first().waitFor();
    await manual.close();
  });

  await lab.pause();
  await lowerQuota('FILE01');
});

test(`given the random faults of the seed "${SEED}", an update and a small quota, then every view is whole, and nothing stored is lost @weekly`, async ({
  page,
  network,
}) => {
  const lowerQuota = await limitQuota(page, network);
  const lab = new Lab(page);
  const isOfPage = (file: string) =>
    /^($|still\.js|assets\/(index|shared|still|rolldown-runtime)-)/.test(file);
  // Keyed by file and attempt, so that the order of requests does not matter.
  const attempts = new Map<string, number>();
  const atRandom = (file: string) => {
    attempts.set(file, (attempts.get(file) ?? 0) + 1);
    const draw = keyedRandom(SEED, 'fate', file.replace(/-[\w-]{8}\./, '.'), attempts.get(file)!);
    // A page without its own files says that it must be reloaded.
    return isOfPage(file) ? 'passed' : (FAULTS[Math.floor(draw * 16)] ?? 'passed');
  };
  const open = async () => {
    await page.goto(network.url);
    await lab.clock.waitFor();
  };

  network.treat(atRandom);
  await open();
  // An action whose code is missing is refused, so the user works while the network is good.
  network.treat('passed');
  await leave(page);
  await open();
  await lab.pauseVm('VM-WEB01');
  await lab.pause();
  const hash = await lab.hash();
  await network.publish(writeNextBuild(DIST, test.info().outputPath('next')));
  network.treat(atRandom);
  await page.reload();
  await lab.clock.waitFor();
  await expect.poll(() => network.requests.length).toBeGreaterThan(filesOf(DIST).length / 2);
  expect(new Set(network.requests.map(({ fate }) => fate))).toEqual(new Set([...FAULTS, 'passed']));

  await test.step('the network has recovered', async () => {
    network.treat('passed');
    await lab.copied();
    await page.reload();
    await expectWhole(lab, VIEWS);
  });

  await test.step('the server is gone', async () => {
    network.treat('dropped');
    await reopen(page, network.url);
    expect([await buildOf(page), await lab.hash()]).toEqual(['next', hash]);
    await expectWhole(lab, VIEWS);
  });

  await lowerQuota('VM-WEB02');
});
