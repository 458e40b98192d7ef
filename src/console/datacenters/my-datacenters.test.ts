/** My datacenters with a second window, a failing disk or damage, and as version 15 left it. */
import { afterEach, expect, it, vi } from 'vitest';
import { createLab } from '../../simulation/worker/testing/lab.ts';
import { settled } from '../../simulation/worker/testing/hand-clock.ts';
import { createProfile, openTab, sample, type Tab } from './testing/browser.ts';

afterEach(() => vi.unstubAllGlobals());

const pause = (tab: Tab, vm: `vm:${number}`) => tab.link.send('pauseVm', { vm });
const actionsIn = async (tab: Tab) => (await tab.saved()).past.actions.length;
const openSample = (tab: Tab) => tab.files.openFile(sample('two-node.json'), true);

/** A datacenter with one action, which is open again from its entry. */
const withEntry = async () => {
  const profile = createProfile();
  const worker = await profile.start();
  const tab = await openTab(worker);
  await pause(tab, 'vm:1');
  await openSample(tab);
  const [{ id }] = await tab.files.mine.list();
  await tab.files.mine.openKept(id);
  return { profile, worker, tab, id };
};

it('given a second window that acts while the datacenter is being kept, when another one opens, then that action is kept, too', async () => {
  const { worker, tab, id } = await withEntry();
  const other = await openTab(worker);
  const { open } = tab.link;
  vi.spyOn(tab.link, 'open').mockImplementationOnce(async (...what) => {
    await pause(other, 'vm:2');
    return open(...what);
  });
  expect(await openSample(tab)).toMatchObject({ ok: true });
  await tab.files.mine.openKept(id);
  expect(await actionsIn(tab)).toBe(2);
});

it('given a window that cannot write and shows an old state, when it tries to open another one, then the entry stays', async () => {
  const { profile, tab, id } = await withEntry();
  const reader = await createLab({
    disk: profile.disk,
    locks: { query: async () => ({}), request: () => new Promise(() => {}) },
  });
  reader.clock.turn(2_000);
  await settled();
  const stale = await openTab(reader);
  await pause(tab, 'vm:2');
  await openSample(tab);
  expect(await openSample(stale)).toMatchObject({ ok: false, error: 'read-only' });
  await tab.files.mine.openKept(id);
  expect(await actionsIn(tab)).toBe(2);
});

it('given storage that lost the actions of an open entry, when another one opens, then the entry and the damaged one are both kept', async () => {
  const { profile, id } = await withEntry();
  profile.disk.edit((stored) => (stored.entries = []));
  const tab = await openTab(await profile.start());
  await openSample(tab);
  expect((await tab.files.mine.list()).filter(({ unopened }) => !unopened)).toHaveLength(2);
  await tab.files.mine.openKept(id);
  expect(await actionsIn(tab)).toBe(1);
});

it('given a history whose actions were lost, when a link is asked for, then the file is offered', async () => {
  const { profile } = await withEntry();
  profile.disk.edit((stored) => (stored.entries = []));
  const { files } = await openTab(await profile.start());
  expect(await files.link()).toEqual({ because: 'not-repeatable' });
});

it('given a renamed entry that is open as version 15 stored it, when it is left and opened again, then it is one entry with one name', async () => {
  const { profile, tab, id } = await withEntry();
  const file = await profile.fileStore.fileOf(id);
  const request = profile.databases.open('failover-lab kept /');
  await new Promise((opened) => (request.onsuccess = opened));
  const stores = request.result.transaction(['about', 'files'], 'readwrite');
  stores.objectStore('about').put({ id, name: 'Rehearsal', keptAt: '2026-12-01', state: '' });
  stores.objectStore('files').put(file, id);
  await new Promise((stored) => (stores.oncomplete = stored));
  expect(await (await profile.fileStore.fileOf(id))?.bytes()).toEqual(await file?.bytes());
  await pause(tab, 'vm:2');
  profile.disk.edit(({ record }) => delete record!.keptAs);
  localStorage.setItem(
    'failover-lab.kept-as',
    JSON.stringify({ run: profile.disk.stored().record!.run, id }),
  );

  const updated = await openTab(await profile.start('second'));
  await openSample(updated);
  await updated.files.mine.openKept(id);
  expect(await updated.files.mine.list()).toMatchObject([{ id, name: 'Rehearsal', isOpen: true }]);
  expect(await updated.saved()).toMatchObject({
    scenario: { name: 'Rehearsal' },
    past: { actions: { length: 2 } },
  });
});

it.each(['a\u202Eb', '\u200B'])(
  'given the name %j, when an entry is renamed, then it is refused and nothing changes',
  async (name) => {
    const { tab, id } = await withEntry();
    const before = await tab.files.mine.list();
    await expect(tab.files.mine.rename(id, name)).rejects.toThrow(/^A name must be one line/);
    expect(await tab.files.mine.list()).toEqual(before);
  },
);
