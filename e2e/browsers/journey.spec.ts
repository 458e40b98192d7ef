/** One visit that touches each thing in which browsers differ most: workers, locks, storage, history, files and input. */
import { test as base, expect } from '@playwright/test';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createEngine } from '../../src/simulation/engine/engine.ts';
import { stateHash } from '../../src/simulation/engine/kernel/hash.ts';
import type { JournalEntry } from '../../src/simulation/protocol/commands.ts';
import { parseScenarioText } from '../../src/simulation/scenario/parse.ts';
import type { Launch } from './browser.ts';
import { launchFirefox } from './firefox.ts';
import { copyOneFile, serveSite } from './site.ts';
import { KEYS, Tab } from './tab.ts';
import { launchWebKit } from './webkit.ts';

const PORT = Number(process.env.E2E_PORT ?? 4331);
const BROWSERS: Record<string, Launch> = { Firefox: launchFirefox, WebKit: launchWebKit };

type Fixtures = { launch: { it: Launch }; isForFiles: boolean; folder: string; address: string; tab: Tab };

const test = base.extend<Fixtures>({
  isForFiles: [false, { option: true }],
  launch: [{ it: launchFirefox }, { option: true }],
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the needs of a fixture from this pattern.
  folder: async ({}, provide) => {
    const folder = mkdtempSync(join(tmpdir(), 'failover-lab-'));
    await provide(folder);
    // The helper processes of a browser may still be writing.
    rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
  },
  address: async ({ folder }, provide) => {
    const site = await serveSite(join(folder, 'site'), PORT);
    await provide(site.address);
    site.close();
  },
  tab: async ({ launch, folder, isForFiles }, provide) => {
    const home = join(folder, 'home');
    mkdirSync(home);
    const browser = await launch.it({ home, port: PORT + 1, isForFiles });
    const tab = new Tab(browser);
    await provide(tab);
    try {
      await tab.photograph('end');
      expect(await tab.errors(), 'errors in the page').toBe('');
    } finally {
      await browser.close();
    }
  },
});

type Reproduction = { at: number; hash: string; commands: JournalEntry[]; datacenter: { seed: string } };

const hashInNode = ({ at, commands, datacenter }: Reproduction): string => {
  const file = new URL('../../public/datacenters/reference.json', import.meta.url);
  const read = parseScenarioText(readFileSync(file, 'utf8'));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const engine = createEngine(read.scenario, { seed: datacenter.seed });
  for (const entry of commands) {
    engine.runUntil(entry.at);
    engine.order(entry.name, entry.args as never);
  }
  engine.runUntil(at);
  return stateHash(engine.world);
};

const STATUS = 'footer[aria-label=Status]';
const DIALOG = '[role=dialog]';

const stateOf = (tab: Tab) => tab.api<Reproduction>('/datacenter/reproduction');
const advance = (tab: Tab, ms: number) => tab.api('/transport', { kind: 'advance', ms });
const show = (tab: Tab, view: string) => tab.click('.app-views a', view);

const choose = async (tab: Tab, menu: string, entry: string) => {
  await tab.click('[role=menubar] [role=menuitem]', menu);
  await tab.click('[role=menu] [role=menuitem]', entry);
};

const confirm = async (tab: Tab, button: string) => {
  await tab.click(`${DIALOG} button`, button);
  await tab.expectText(DIALOG).toBe('');
};

/** Expects a page that has this state, may change it, and is told of the change. Returns the state after that. */
const expectToContinue = async (tab: Tab, from: Reproduction): Promise<Reproduction> => {
  await tab.expectText(STATUS).toContain('Undo');
  await tab.expectText('.app-notice').toBe('');
  expect((await stateOf(tab)).hash).toBe(from.hash);
  await advance(tab, 60_000);
  const state = await stateOf(tab);
  // The datacenter starts at 08:00:00.
  await tab
    .expectText('[role=timer]')
    .toContain(new Date(8 * 3_600_000 + state.at).toISOString().slice(11, 19));
  return state;
};

const journey = async ({ tab, address }: { tab: Tab; address: string }) => {
  await test.step('the first picture', async () => {
    await tab.go(address);
    await tab.expectText('main').toMatch(/16\s*of\s16/);
    await tab.expectText('[role=timer]').toMatch(/08:0\d:(?!00)/);
    await tab.click(`${STATUS} button`, 'Pause');
    await tab.expectText(STATUS).toContain('Paused');
    await tab.photograph('overview');
  });

  await test.step('a killed node fails over', async () => {
    await tab.click('button.map-node-head', 'HVNODE02');
    await tab.click('.picture-card button', 'Kill node');
    await tab.expectText('main').toContain('HVNODE02 lost power');
    await advance(tab, 20_000);
    await tab.expectText('main').toMatch(/Machines available\s*12\s*of\s16/);
    await tab.expectText('main').toContain('VM-SQL01');
    await tab.photograph('map');
    await advance(tab, 300_000);
    await tab.expectText('main').toMatch(/Everyone works again after 2 min \d+ s.*Detect.*Restart/);
  });

  await test.step('a quick migration arrives', async () => {
    await show(tab, 'Virtual Machines');
    await tab.click('[role=gridcell]', 'VM-SQL01');
    await tab.click('aside button', 'Migrate');
    // The dialog grows when the forecast arrives.
    await tab.expectText(`${DIALOG} tbody`).toMatch(/HVNODE03 .*\d (s|min)\b/);
    await tab.click(`${DIALOG} label`, 'HVNODE03');
    await tab.expectText(DIALOG).toContain('Migrate to HVNODE03');
    await tab.photograph('dialog');
    await confirm(tab, 'Migrate');
    await advance(tab, 300_000);
    await tab.expectText('[role=row][aria-selected=true]').toMatch(/VM-SQL01 Running .*HVNODE03/);
  });

  let state = await stateOf(tab);
  await test.step('Node reaches the same state', () => {
    expect(state.commands.map(({ name }) => name)).toEqual(['injectFault', 'quickMigrate']);
    expect(state.hash).toBe(hashInNode(state));
  });

  await test.step('a reload continues', async () => {
    await tab.leave('reload');
    state = await expectToContinue(tab, state);
  });

  await test.step('entering the address again continues', async () => {
    await tab.go(address);
    state = await expectToContinue(tab, state);
  });

  await test.step('Back continues with the work of a later page', async () => {
    await tab.go(`${address}?later`);
    state = await expectToContinue(tab, state);
    await tab.leave('back');
    state = await expectToContinue(tab, state);
  });

  await test.step('a saved file opens with its state', async () => {
    await choose(tab, 'File', 'Save…');
    await tab.expectText('[data-saved$=".failover-lab"]').not.toBe('');
    await advance(tab, 60_000);
    await choose(tab, 'File', 'Open…');
    await tab.click(`${DIALOG} button`, 'Open a file');
    await confirm(tab, 'Open Dell');
    state = await expectToContinue(tab, state);
    expect(state.hash).toBe(hashInNode(state));
  });

  await test.step('the prompt answers', async () => {
    await tab.click('button', 'PowerShell');
    await tab.click('textarea', 'Command');
    await tab.type(`get-clustergroup vm-sql01${KEYS.enter}`);
    await tab.expectText('[role=log][aria-label=Output]').toMatch(/VM-SQL01 HVNODE03 Online/);
    await tab.photograph('prompt');
  });

  await test.step('the stage shows the open datacenter, and then a story', async () => {
    const sentence = 'main[aria-label=Stage] h1';
    await tab.click('button', 'Present');
    await tab.expectText(sentence).toMatch(/^Everyone works again after 5\d\ss\.$/);
    await tab.photograph('stage');
    await tab.type(KEYS.escape);
    await tab.click('.stage-menu nav button', 'The four-minute wait');
    await tab.expectText('.stage-menu').toBe('');
    await tab.expectText('.stage-beats').not.toBe('');
    await tab.expectText('main[aria-label=Stage] [aria-busy=true]').toBe('');
    await tab.expectText(sentence).toMatch(/^(?!HVNODE02 has no power)./);
    await tab.photograph('story');
  });
};

/** A reload ends the worker while it writes. With overlapping transactions, one reload in 25 blocked WebKit's database. */
const RELOADS = 40;

const reloads = async ({ tab, address }: { tab: Tab; address: string }) => {
  await tab.go(address);
  await tab.click(`${STATUS} button`, 'Pause');
  await tab.click('button.map-node-head', 'HVNODE02');
  await tab.click('.picture-card button', 'Kill node');
  await tab.expectText('main').toContain('HVNODE02 lost power');
  let state = await stateOf(tab);
  for (let done = 0; done < RELOADS; done += 1) {
    await tab.leave('reload');
    state = await expectToContinue(tab, state);
  }
};

const oneFile = async ({ tab, folder }: { tab: Tab; folder: string }) => {
  const address = copyOneFile(folder);
  // The notice loads late, and moves up what is above it.
  const expectNotice = () =>
    tab.expectText('.app-notice').toMatch(/renamed or moved|forget the open datacenter when it quits/);
  await tab.go(address);
  await expectNotice();
  await tab.click(`${STATUS} button`, 'Pause');
  await tab.click('button.map-node-head', 'HVNODE02');
  await tab.click('.picture-card button', 'Kill node');
  await tab.expectText('main').toContain('HVNODE02 lost power');
  await tab.leave('reload');
  await expectNotice();
  await tab.expectText('main').toContain('HVNODE02 lost power');
  await tab.click(`${STATUS} button`, 'Play');
  await tab.click('button', 'PowerShell');
  await tab.click('textarea', 'Command');
  await tab.type(`sleep 20; get-clustergroup vm-sql01${KEYS.enter}`);
  await tab.expectText('[role=log][aria-label=Output]').toMatch(/VM-SQL01 HVNODE0[134]/);
  await tab.photograph('file');
  await show(tab, 'Plan');
  await tab.expectText('main [role=status]').toMatch(/failures played/);

  await tab.run(() => void setTimeout(() => (location.hash = '#page/manual/?view=Risks')));
  // Between two pages, there is none to ask.
  await expect.poll(() => tab.run(() => document.title).catch(() => '')).toMatch(/^Risks/);
  await tab.click('input[type=search]');
  await tab.type(`R-104${KEYS.enter}`);
  await tab.expectText('.manual-place').toContain('R-104');
};

for (const [name, it] of Object.entries(BROWSERS))
  test.describe(name, () => {
    test.use({ launch: { it } });
    test(
      'given a first visit, when a node is killed, the page is left and the tools are used, then all of it works',
      journey,
    );
    test(
      'given a datacenter in use, when the page is reloaded many times, then each page continues',
      reloads,
    );
    test.describe(() => {
      test.use({ isForFiles: true });
      test('given the one file, when a node is killed and the tools are used, then all of it works', oneFile);
    });
  });
