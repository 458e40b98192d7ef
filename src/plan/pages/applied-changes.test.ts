/** Apply this change and its Undo, with the real worker and My datacenters. */
import { afterEach, expect, it, vi } from 'vitest';
import type { FixCandidate } from '../../simulation/domain/replay/applied-change.ts';
import { createFileStore } from '../../simulation/replay/files/file-store.ts';
import { collected, designOf } from '../risks/worker/testing/inventories.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { lazyFiles, lastChange } from '../../console/datacenters/lazy-files.ts';
import {
  createProfile,
  found,
  openTab,
  sample,
  type Tab,
} from '../../console/datacenters/testing/browser.ts';
import { createAppliedChanges } from './applied-changes.ts';
import { changeDesign } from './change-design.ts';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const summaryOf = async (tab: Tab) => {
  const { scenario, past } = await tab.saved();
  return [scenario.name, scenario.hosts.length, past.actions.map(({ name }) => name)];
};

const MORE: FixCandidate = { repairs: false, changes: [{ kind: 'oneMoreNode', name: 'Main' }] };
const ONE_SITE: FixCandidate = {
  repairs: false,
  changes: [],
  fixes: [{ kind: 'answer', assumption: { topic: 'site' }, isYes: true }],
};

const openImport = async () => {
  const guests = [{ name: 'mail', host: 'oak', size: 4 }];
  const { scenario } = await designOf([
    collected({ hosts: ['oak', 'elm'], hostSize: 32, guests, witness: 'Failed' }),
  ]);
  const profile = createProfile();
  const tab = await openTab(await profile.start());
  await tab.files.openFile(new Blob([JSON.stringify(toFile(scenario))]), false);
  const fix: FixCandidate = {
    repairs: false,
    changes: [],
    fixes: [{ kind: 'mend', evidence: scenario.evidence![0] }],
  };
  return { profile, tab, fix, changes: createAppliedChanges(tab.files) };
};

const entriesOf = async (tab: Tab) =>
  (await tab.until(tab.files.mine.list())).map(({ name }) => name).toSorted();
const appliedIn = async (tab: Tab) => (await tab.saved()).scenario.applied;

it('given an import with an action, when an answer and two changes are applied, then it keeps one entry, and each is one Undo, also after a reload', async () => {
  const { profile, tab: first, fix, changes } = await openImport();
  await first.link.send('pauseVm', { vm: 'vm:1' });
  // An analysis relies on this: no action of the user comes before the faults that the import found.
  const original = ['Main', 2, ['injectFault', 'pauseVm']];
  expect(await summaryOf(first)).toEqual(original);
  await first.until(changes.apply(ONE_SITE));
  expect([await summaryOf(first), await entriesOf(first)]).toEqual([original, ['Main']]);
  await first.until(changes.apply(fix));
  await first.until(changes.apply(MORE));
  expect(await summaryOf(first)).toEqual(['Main (changed)', 3, []]);
  expect(await entriesOf(first)).toEqual(['Main (changed)']);

  const tab = await openTab(await profile.start());
  expect(await appliedIn(tab)).toEqual([ONE_SITE, fix, MORE]);
  const undo = async () => tab.until(tab.files.designs.undo());
  await undo();
  expect(await summaryOf(tab)).toEqual(['Main (changed)', 2, []]);
  await undo();
  expect([await summaryOf(tab), await appliedIn(tab)]).toEqual([original, [ONE_SITE]]);
  await undo();
  expect([await appliedIn(tab), await entriesOf(tab), await undo()]).toEqual([undefined, ['Main'], null]);
});

it('given work after a change, when another datacenter was open and the change is taken back, then that work stays under Open', async () => {
  const { tab, changes } = await openImport();
  await tab.until(changes.apply(MORE));
  await tab.link.send('pauseVm', { vm: 'vm:1' });
  expect(await tab.until(changes.undo())).toBeNull();
  await tab.until(tab.files.openFile(sample('reference.json'), true));
  expect(await tab.until(changes.canTakeBack())).toBe(false);
  const [{ id }] = await tab.until(tab.files.mine.list());
  await tab.until(tab.files.mine.openKept(id));
  await tab.until(changes.takeBack());
  expect(await summaryOf(tab)).toEqual(['Main', 2, ['injectFault']]);
  expect(await entriesOf(tab)).toEqual(['Main', 'Main (changed) (copy)']);
});

it('given a changed datacenter, then its link and its files remember the changes, and the neutral one no name', async () => {
  const { tab, fix, changes } = await openImport();
  for (const trial of [fix, MORE]) await tab.until(changes.apply(trial));
  const { hash } = new URL((await tab.until(tab.files.link())) as string);
  const { file } = await tab.until(tab.files.withoutNames());
  const [linked, neutral] = [
    await found(tab.files, { type: 'link', hash }),
    await found(tab.files, { type: 'read', bytes: file }),
  ];
  expect(linked.scenario.applied).toEqual([fix, MORE]);
  const [{ name }] = neutral.scenario.clusters;
  expect(neutral.scenario.applied).toEqual(JSON.parse(JSON.stringify([fix, MORE]).replaceAll('Main', name)));
  expect(await tab.until(tab.files.setup())).toMatchObject({ applied: [fix, MORE] });
});

it('given a changed datacenter, when its entry is deleted, then the browser keeps no earlier form of it', async () => {
  const { tab, changes } = await openImport();
  await tab.until(changes.apply(MORE));
  const earlier = createFileStore('failover-lab earlier /');
  const [[{ id }], before] = [await tab.until(tab.files.mine.list()), await earlier.list()];
  await tab.files.mine.remove(id);
  expect([before.length, await earlier.list()]).toEqual([1, []]);
});

it.each(['a fix', 'another design'])(
  'given that %s is being opened, when Undo comes, then the earlier datacenter returns with its last action',
  async (what) => {
    const { tab } = await openImport();
    await tab.link.send('pauseVm', { vm: 'vm:1' });
    const [original, { scenario }] = [await summaryOf(tab), await tab.saved()];
    const files = lazyFiles(tab.link, tab.store, new URL('https://lab.test/'));
    const opening = changeDesign(files, ({ apply, open }) =>
      what === 'a fix' ? apply(MORE) : open({ ...scenario, name: 'Other' }),
    );
    const [, undone] = await tab.until(Promise.all([opening, lastChange.undo()]));
    expect(undone).not.toBeNull();
    expect(await summaryOf(tab)).toEqual(original);
  },
);
