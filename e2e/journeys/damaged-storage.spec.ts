/** A browser, a tool or a bad disk damages what is stored: the console opens all the same, and tells what was lost. */
import { expect, test, type Page } from '@playwright/test';
import { Lab } from '../console.ts';
import { deleteStored, leaveConsole, overwriteStored, storedKeys } from '../stored.ts';

const MACHINES = ['VM-WEB01', 'VM-WEB02', 'VM-SQL01'];

const openList = (page: Page) => Lab.open(page, '#/virtual-machines');

const pauseAll = async (page: Page) => {
  const lab = await openList(page);
  for (const vm of MACHINES) await lab.pauseVm(vm);
  await lab.pause();
  return lab.seconds();
};

const expectPaused = async (lab: Lab, machines: string[]) => {
  const states = MACHINES.map((vm) => lab.cell('Virtual Machines', vm, 'Status'));
  const expected = MACHINES.map((vm) => (machines.includes(vm) ? 'Paused' : 'Running'));
  expect(await Promise.all(states)).toEqual(expected);
};

const damageNotice = (lab: Lab) => lab.statusBar.getByText(/damaged|could not be|cannot store data/);

const ONE_IS_MISSING = /The present state is complete, but 1 action is missing from its history\.$/;

/** What is damaged, how, and what the console then says. */
const DAMAGES: [string, (page: Page) => Promise<unknown>, RegExp?][] = [
  ['the record', (page) => deleteStored(page, 'run', ['record'])],
  [
    'the newest checkpoint',
    async (page) => overwriteStored(page, 'checkpoints', (await storedKeys(page, 'checkpoints')).slice(-1)),
  ],
  ['the position of the clock', (page) => deleteStored(page, 'run', ['mark'])],
  ['an entry in the middle', (page) => deleteStored(page, 'entries', [1]), ONE_IS_MISSING],
];

test('given one stored record after the other that is damaged, when the console is opened, then its state is complete', async ({
  page,
}) => {
  const left = await pauseAll(page);
  for (const [what, damage, says] of DAMAGES)
    await test.step(what, async () => {
      await leaveConsole(page);
      await damage(page);
      const lab = await openList(page);
      await expectPaused(lab, MACHINES);
      expect(await lab.seconds()).toBeGreaterThanOrEqual(left);
      await expect(damageNotice(lab)).toHaveText(says ? [says] : []);
    });
});

test('given an action and all checkpoints that are gone, when the console is opened, then it says what was lost, once', async ({
  page,
}) => {
  await pauseAll(page);
  await leaveConsole(page);
  await deleteStored(page, 'entries', [1]);
  await deleteStored(page, 'checkpoints', await storedKeys(page, 'checkpoints'));
  const lab = await openList(page);
  await expect(damageNotice(lab)).toHaveText(
    /^A part of the stored datacenter was damaged\. The datacenter continues from 08:\d\d:\d\d; 2 actions after that were lost\.$/,
  );
  await expectPaused(lab, ['VM-WEB01']);
  await lab.pauseVm('VM-SQL01');
  await page.reload();
  await expectPaused(lab, ['VM-WEB01', 'VM-SQL01']);
  await expect(damageNotice(lab)).toBeHidden();
});
