/**
 * Every drill with each of its causes, and twenty nights, at 1280 × 720: ticket, panel and cards keep their limits, and
 * the keyboard reaches each step of the solution from a card or the panel. Requests and answers are given there. An
 * action is only found there, and then sent through the API, because its dialog has journeys of its own.
 */
import { expect, test, type Locator, type Page } from '@playwright/test';
import { requestFor } from '../../scripts/compatibility/storing/orders.ts';
import { actionOf, type ActionName } from '../../src/simulation/domain/actions.ts';
import type { TakenAction } from '../../src/simulation/domain/exercise/attempt.ts';
import type { Drill } from '../../src/simulation/domain/exercise/drill.ts';
import { DRILLS } from '../../src/learn/model/drills.ts';
import { inquiryText } from '../../src/simulation/domain/exercise/evidence.ts';
import { openRepairIn, repairIn } from '../../src/simulation/domain/exercise/repairs.ts';
import { solutionAttemptOf } from '../../src/learn/drill/judge.ts';
import { drillFrom, drillJson } from '../../src/learn/drill/testing/drills.ts';
import { sampleNightJson, TOURED_NIGHTS } from '../../src/learn/drill/testing/nights.ts';
import { Lab } from '../console.ts';
import { closeDebrief, debriefOf } from '../debrief.ts';
import { dropFiles } from '../trainer.ts';

/** The entry of each action that a solution takes. */
const ENTRIES: Partial<Record<ActionName, RegExp>> = {
  changeQuorum: /^Configure cluster quorum/,
  configureGroup: /^Failover and failback/,
  configureVm: /^Properties/,
  connectIscsi: /^Connect iSCSI/,
  createCluster: /^Create cluster/,
  createVirtualSwitch: /^Create virtual switch/,
  createVm: /^New virtual machine/,
  deleteCheckpoint: /^Remove checkpoint/,
  evacuateNode: /^(Evacuate|Drain|Pause and drain)/,
  extendLun: /^Extend/,
  failOverApplication: /^Fail over application/,
  failOverSite: /^Fail over site/,
  failOverVm: /^Unplanned failover/,
  forceQuorum: /^Force quorum/,
  installFeatures: /^Install features/,
  liveMigrate: /^Live migrat/,
  makeHighlyAvailable: /^Make highly available/,
  markAsReplica: /^Mark/,
  onlineGroup: /^(Start|Bring online)/,
  plannedFailover: /^Planned failover/,
  prepareDisk: /^Prepare disk/,
  presentLun: /^Present/,
  quickMigrate: /^(Quick migrat|Migrate)/,
  resetVm: /^Reset/,
  restartHost: /^Restart host/,
  resumeNode: /^Resume node/,
  resumeVm: /^Resume/,
  resyncVmReplication: /^Resynchronize/,
  reverseVmReplication: /^Reverse/,
  saveVm: /^Save/,
  shutDownHost: /^Shut down host/,
  shutDownVm: /^Shut down/,
  startHost: /^Start host/,
  startMaintenanceMode: /^Start maintenance/,
  startVm: /^Start/,
  turnOffReplica: /^Turn off former/,
  turnOffVm: /^Turn off/,
  updateCluster: /^(Cluster-Aware Updating|Update cluster)/,
  upgradeCluster: /^Upgrade cluster/,
};

const wordsIn = (text: string): number => text.match(/\S*\p{L}\S*/gu)?.length ?? 0;

const expectWithin = async (box: Locator, limits: { words: number; controls: number }, what: string) => {
  const { text, controls, scrolling, isInside } = await box.evaluate((element: HTMLElement) => ({
    text: element.innerText,
    controls: element.querySelectorAll('button').length,
    scrolling: [element, ...element.querySelectorAll(':not(.desk-log, .desk-log *, .ui-visually-hidden)')]
      .filter((it) => getComputedStyle(it).overflowY !== 'visible' && it.scrollHeight > it.clientHeight + 1)
      .map((it) => it.className),
    isInside: [...element.querySelectorAll('button')].every(
      (it) => it.getBoundingClientRect().bottom <= innerHeight,
    ),
  }));
  expect.soft(wordsIn(text), `words of ${what}`).toBeLessThanOrEqual(limits.words);
  expect.soft(controls, `controls of ${what}`).toBeLessThanOrEqual(limits.controls);
  expect.soft({ scrolling, isInside }, what).toEqual({ scrolling: [], isInside: true });
};

const ENABLED = ':is(.ui-action, [role=menuitem]):not([aria-disabled=true])';

/** Opens submenus by keyboard until one has the entry. Without it, they are closed again. */
const reach = async (box: Locator, label: RegExp, depth = 0): Promise<Locator | null> => {
  const entry = box.locator(ENABLED).filter({ hasText: label });
  if ((await entry.count()) > 0) return entry.first();
  const submenus = box.locator(`${ENABLED}[aria-haspopup]`).filter({ hasNotText: /migrate to/ });
  for (const submenu of await submenus.all()) {
    await submenu.press('Enter');
    const menu = box.page().locator('[role=menu]').nth(depth);
    await expect(menu.locator(':focus').or(menu.and(box.page().locator(':focus')))).toBeVisible();
    const found = await reach(menu, label, depth + 1);
    if (found) return found;
    await box.page().keyboard.press('Escape');
    await menu.waitFor({ state: 'detached' });
  }
  return null;
};

const send = (page: Page, request: { method: string; path: string; body?: unknown }) =>
  page.evaluate(async ({ path, body, ...init }) => {
    const headers = { 'Content-Type': 'application/json' };
    await fetch(`./api/v1${path}`, { headers, body: JSON.stringify(body), ...init });
  }, request);

/** Returns null if the picture does not draw the object. */
const cardOf = async (page: Page, id: string): Promise<Locator | null> => {
  const object = page.locator(`.map-stage button[data-id="${id}"]`).first();
  if (!(await object.isVisible())) return null;
  await object.press('Enter');
  const card = page.locator('.picture-card');
  await card.waitFor();
  await expectWithin(card, { words: 70, controls: 10 }, `the card of ${id}`);
  return card;
};

const idOf = async (lab: Lab, list: string, name: string): Promise<string | undefined> =>
  (await lab.read<{ items: { id: string; name: string }[] }>(`/${list}?limit=500`)).items.find(
    (one) => one.name === name,
  )?.id;

/** A failover policy is set on its virtual machine, and new things are created on a host. */
const subjectOf = async (lab: Lab, { name, args }: TakenAction): Promise<string> => {
  const id = String(Reflect.get(args, actionOf(name as ActionName).on ?? '') ?? 'host:1');
  if (id.startsWith('guestCluster:'))
    return (await lab.read<{ members: { vm: string }[] }>(`/guest-clusters/${id}`)).members[0].vm;
  if (!id.startsWith('group:')) return id;
  return (await idOf(lab, 'virtual-machines', (await lab.read<{ name: string }>(`/groups/${id}`)).name))!;
};

const findAction = async (lab: Lab, action: TakenAction) => {
  const { page } = lab;
  const id = await subjectOf(lab, action);
  const label = ENTRIES[action.name as ActionName] ?? /no entry is listed/;
  await expect
    .configure({ soft: true, timeout: 4_000 })(async () => {
      const card = await cardOf(page, id);
      const entry = card && (await reach(card, label));
      while ((await page.locator('[role=menu], .picture-card').count()) > 0)
        await page.keyboard.press('Escape');
      expect(entry, `${action.name} on ${card ? 'the card of' : 'the undrawn'} ${id}`).not.toBeNull();
    })
    .toPass({ timeout: 6_000 });
};

const exactly = (text: string): RegExp =>
  new RegExp(`^${text.replaceAll('*', '').replaceAll(/[^\w ]/g, '.')}`);

/** Uses the card of the request's host or virtual machine if the picture has it, and else the panel's menu. */
const request = async (lab: Lab, panel: Locator, menu: string, text: string, name?: string) => {
  const { page } = lab;
  const id = name && ((await idOf(lab, 'hosts', name)) ?? (await idOf(lab, 'virtual-machines', name)));
  const card = id && (await cardOf(page, id));
  if (card) await (await reach(card, exactly(menu === 'Evidence' ? text.slice(0, 4) : text)))!.press('Enter');
  else {
    await panel.getByRole('button', { name: menu, exact: true }).press('Enter');
    const first = page.locator('[role=menu]').first();
    await first
      .getByRole('menuitem', { name: exactly(name ? text.slice(0, -name.length - 1) : text) })
      .press('Enter');
    if (name) {
      await page.locator('[role=menu]').nth(1).waitFor();
      await (await reach(page.locator('[role=menu]').nth(1), exactly(name), 2))!.press('Enter');
    }
  }
  await panel
    .locator('[data-entry=pending]', { hasText: text.replaceAll('*', '') })
    .first()
    .waitFor();
};

const play = async (lab: Lab, drill: Drill, variant: number) => {
  const { page } = lab;
  const panel = page.getByRole('complementary', { name: drill.title });
  const press = (name: string | RegExp) => panel.getByRole('button', { name }).press('Enter');
  const own = wordsIn(`${drill.title} ${drill.story} ${drill.task}`);
  await expectWithin(
    panel.getByRole('group', { name: 'Ticket' }),
    { words: own + 15, controls: 2 },
    'the ticket',
  );
  await press('Take the ticket');
  await panel.getByRole('button', { name: 'Drill', exact: true }).waitFor();
  await send(page, { method: 'PUT', path: '/transport', body: { kind: 'pause' } });
  await expectWithin(panel, { words: 150, controls: 8 }, 'the panel');

  const { evidence = [], repairs, actions, answers } = solutionAttemptOf(drill, variant);
  const found = new Set<string>();
  let late = 0;
  for (const step of [...evidence, ...repairs, ...actions].toSorted((a, b) => a.at - b.at)) {
    const { at } = await lab.read<{ at: number }>('/time');
    late = Math.max(late, at - step.at);
    await send(page, {
      method: 'PUT',
      path: '/transport',
      body: { kind: 'advance', ms: step.at + late - at },
    });
    if ('evidence' in step)
      await request(lab, panel, 'Evidence', inquiryText(step, drill.seat?.other), step.of);
    else if ('repair' in step)
      await request(
        lab,
        panel,
        'Repairs',
        repairIn(drill, step.repair)!.text,
        openRepairIn(drill.repairs, step.repair)?.name,
      );
    else {
      if (!found.has(step.name)) await findAction(lab, step);
      found.add(step.name);
      await send(page, requestFor(step as never));
    }
  }
  for (const [index, answer] of answers.entries()) {
    await press(index === 0 ? /^Answer \d/ : 'Next question');
    const name = drill.questions[index].answers[answer!].text.replaceAll('*', '');
    await panel.getByRole('radio', { name, exact: true }).press('Space');
  }
  if (answers.length > 0) await press('Done');
  await expectWithin(panel, { words: Infinity, controls: 8 }, 'the panel at the end');
  await press('Finish…');
  await page.getByRole('button', { name: 'Finish and show the score' }).press('Enter');
  await debriefOf(page).waitFor();
  expect.soft(await debriefOf(page).textContent()).toMatch(/of 100\s*Passed/);
  await closeDebrief(page);
};

const FILES = [
  ...DRILLS.map(({ id }) => ({ id, open: () => drillJson(id) })),
  ...TOURED_NIGHTS.map(([sample, n]) => ({ id: `night ${n}`, open: () => sampleNightJson(sample, n) })),
];

test.use({ reducedMotion: 'reduce' });

for (const { id, open } of FILES)
  test(`drill table: ${id}`, async ({ page }) => {
    const file = open();
    const drill = drillFrom(file);
    const lab = await Lab.open(page);
    await dropFiles(page, { 'drill.json': JSON.stringify(file) });
    await page.getByRole('button', { name: 'Open the drill' }).click();
    for (const variant of drill.variants.keys())
      await test.step(`cause ${variant + 1}`, async () => {
        if (variant > 0) await send(page, { method: 'POST', path: '/datacenter/start-again' });
        await play(lab, drill, variant);
      });
  });
