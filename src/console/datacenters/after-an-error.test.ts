import { afterEach, expect, it, vi } from 'vitest';
import type { EngineParts } from '../../simulation/worker/environment.ts';
import { throwsIn } from '../../simulation/worker/testing/bugs.ts';
import { twoNodes } from '../../simulation/worker/testing/two-nodes.ts';
import { createProfile, openTab, sample, type Tab } from './testing/browser.ts';

afterEach(() => void vi.unstubAllGlobals());

const VM = { vm: 'vm:1' } as const;

const stopped = async () => {
  const profile = createProfile();
  const start = async (parts: Partial<EngineParts>) => openTab(await profile.start('first', parts));
  const tab = await start(throwsIn('resumeVm'));
  await tab.link.send('pauseVm', VM);
  await tab.until(tab.link.send('resumeVm', VM));
  expect(tab.notice()).toBe('crashed');
  return { ...tab, start };
};

const actionsKept = async ({ files, until, saved }: Tab) => {
  const entry = (await files.mine.list()).find(({ isOpen }) => !isOpen)!;
  expect(await until(files.mine.openKept(entry.id))).toMatchObject({ ok: true });
  return (await saved()).past.actions.map(({ name }) => name);
};

it('given a stopped simulation, when a sample is opened, then it runs, and the stopped history is in My datacenters', async () => {
  const tab = await stopped();
  expect(await tab.until(tab.files.openFile(sample('two-node.json'), true))).toMatchObject({ ok: true });
  expect(await tab.link.send('saveVm', VM)).toMatchObject({ ok: true });
  expect(await actionsKept(tab)).toEqual(['pauseVm']);
});

it('given a stopped simulation, when it is started over, then the new run does not replace the entry of the old one', async () => {
  const tab = await stopped();
  expect(await tab.until(tab.files.mine.startAgainAndKeep())).toMatchObject({ ok: true });
  expect(await tab.saved()).toMatchObject({ past: { actions: [] }, open: { keptAs: null } });
  expect(await actionsKept(tab)).toEqual(['pauseVm']);
});

it('given a stored datacenter that cannot be built, when another one is opened, then its actions are kept', async () => {
  let isBroken = true;
  const tab = await (
    await stopped()
  ).start({ ready: () => (isBroken ? Promise.reject(new Error('Not built.')) : Promise.resolve()) });
  expect(tab.store.getState().status).toMatchObject({ kind: 'crashed', before: null });
  isBroken = false;
  const next = { scenario: twoNodes, past: null };
  expect(await tab.until(tab.files.mine.open(next, true))).toMatchObject({ ok: true });
  expect(await actionsKept(tab)).toEqual(['pauseVm']);
});
