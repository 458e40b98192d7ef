/** Wherever a datacenter that cannot be opened was stored, it ends up in My datacenters, and nothing overwrites it. */
import { gunzipSync } from 'node:zlib';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { FailedDownload } from '../../lib/browser/download.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { createFileStore } from '../../simulation/replay/files/file-store.ts';
import { datacenterOf } from '../../learn/lesson/testing/learner.ts';
import type { MemoryDisk } from '../../simulation/worker/testing/memory-journal.ts';
import { parts } from '../../simulation/worker/testing/parts.ts';
import { createProfile, openTab, sample, type Tab } from './testing/browser.ts';
import { createAppliedChanges } from '../../plan/pages/applied-changes.ts';

afterEach(() => vi.unstubAllGlobals());

const NAME = 'Two nodes on a shared SAS array';
const FIRST = 'Dell high-availability reference configuration';
const BROKEN = '{"format":"failover-lab/saved-1"}';
const KEPT = 'It is kept under File, Open, where you can save it as a file.';

const withWork = async () => {
  const profile = createProfile();
  vi.stubGlobal('location', { hash: '' });
  const tab = await openTab(await profile.start());
  await tab.files.openFile(sample('two-node.json'), true);
  await tab.link.send('pauseVm', { vm: 'vm:1' });
  await tab.link.send('pauseVm', { vm: 'vm:2' });
  await tab.advance(5_000);
  return { profile, tab };
};

const beginLesson = ({ files }: Tab) => {
  const [id, place] = ['why-quorum', { step: 0, since: 0, guess: null, answers: [] as number[] }] as const;
  return files.exercises.begin({ scenario: datacenterOf(id), exercise: { kind: 'lesson', id, place } });
};

const damage = async (name: 'kept' | 'aside' | 'earlier') => {
  const fileStore = createFileStore(`failover-lab ${name} /`);
  for (const entry of await fileStore.list()) await fileStore.replace(entry, entry, new Blob([BROKEN]));
};

/** The engine cannot build the datacenters of this name. */
const refusing = (name: string) => {
  const check = (scenario: Scenario) => {
    if (scenario.name === name) throw new Error('Not built.');
    return scenario;
  };
  return {
    createEngine: (scenario) => parts.createEngine(check(scenario)),
    reopenEngine: (state, scenario) => parts.reopenEngine(state, check(scenario)),
  } satisfies Partial<typeof parts>;
};

const unopenedIn = async ({ files: { mine } }: Tab) => {
  const entries = (await mine.list()).filter(({ unopened }) => unopened);
  const textOf = async (id: number) => {
    const bytes = Buffer.from(await (await mine.fileOf(id)).arrayBuffer());
    return (bytes[0] === 0x1f ? gunzipSync(bytes) : bytes).toString();
  };
  return Promise.all(entries.map(async ({ id, name }) => ({ id, name, text: await textOf(id) })));
};

const openIn = async (tab: Tab) => {
  const { scenario, past, open } = await tab.saved();
  return { name: scenario.name, actions: past.actions.length, isExercise: open.isExercise ?? false };
};

describe('the datacenter that waits during a lesson', () => {
  it.each([true, false])(
    'given no copy that can be read (with an entry: %s), when the lesson is left after a reload, then a sample opens and one copy is kept',
    async (hasEntry) => {
      const { profile, tab: before } = await withWork();
      await beginLesson(before);
      if (!hasEntry) await before.files.mine.remove((await profile.fileStore.list())[0].id);
      await Promise.all([damage('kept'), damage('aside')]);
      const tab = await openTab(await profile.start());
      expect(await tab.files.exercises.leave()).toMatchObject({ ok: true });
      expect(await openIn(tab)).toEqual({ name: FIRST, actions: 0, isExercise: false });
      expect(tab.notice()).toBe(`"${NAME}" could not be opened. ${KEPT}`);
      await beginLesson(tab);
      await tab.files.exercises.leave();
      expect(await unopenedIn(tab)).toMatchObject([{ name: NAME, text: BROKEN }]);
    },
  );

  it('given an engine that cannot build it, when the lesson is left, then a sample opens and it is kept', async () => {
    const { profile, tab: before } = await withWork();
    await beginLesson(before);
    const tab = await openTab(await profile.start('first', refusing(NAME)));
    expect(await tab.files.exercises.leave()).toMatchObject({ ok: true });
    expect(await openIn(tab)).toMatchObject({ name: FIRST, isExercise: false });
    expect(await unopenedIn(tab)).toMatchObject([{ name: NAME, text: expect.stringContaining('pauseVm') }]);
  });

  it('given that only its entry is damaged, when the lesson is left, then it returns and gets a new entry', async () => {
    const { tab } = await withWork();
    await beginLesson(tab);
    await damage('kept');
    await tab.files.exercises.leave();
    expect(await openIn(tab)).toEqual({ name: NAME, actions: 2, isExercise: false });
    await tab.files.openFile(sample('reference.json'), true);
    expect(await tab.files.mine.list()).toHaveLength(2);
    expect(await unopenedIn(tab)).toMatchObject([{ text: BROKEN }]);
  });

  it('given a stored lesson that cannot be built, when it is left, then the datacenter returns and the lesson gets no entry', async () => {
    const { profile, tab: before } = await withWork();
    await beginLesson(before);
    const tab = await openTab(await profile.start('first', refusing(datacenterOf('why-quorum').name)));
    expect(tab.store.getState().status).toMatchObject({ kind: 'crashed', isExercise: true });
    await tab.until(tab.files.exercises.leave());
    expect(await openIn(tab)).toEqual({ name: NAME, actions: 2, isExercise: false });
    expect(await tab.files.mine.list()).toHaveLength(1);
  });
});

describe('given a part of the engine that does not arrive', () => {
  const ways: Record<string, [before: (tab: Tab) => Promise<unknown>, open: (tab: Tab) => Promise<unknown>]> =
    {
      'an entry is opened': [
        ({ files }) => files.openFile(sample('reference.json'), true),
        async ({ files: { mine } }) =>
          mine.openKept((await mine.list()).find(({ name }) => name === NAME)!.id),
      ],
      'a lesson is left': [beginLesson, ({ files }) => files.exercises.leave()],
    };

  it.each(Object.keys(ways))(
    'when %s, then the download is blamed, and the next attempt opens the work',
    async (way) => {
      const [prepare, open] = ways[way];
      const { profile, tab: before } = await withWork();
      await prepare(before);
      let isOffline = false;
      const ready: typeof parts.ready = (scenario) =>
        isOffline && scenario?.name === NAME ? Promise.reject(new FailedDownload()) : parts.ready(scenario);
      const tab = await openTab(await profile.start('first', { ready }));
      isOffline = true;
      expect(await open(tab)).toMatchObject({
        ok: false,
        message: expect.stringContaining('The download failed.'),
      });
      expect(await unopenedIn(tab)).toEqual([]);
      isOffline = false;
      await open(tab);
      expect(await openIn(tab)).toEqual({ name: NAME, actions: 2, isExercise: false });
    },
  );
});

it('given a damaged entry, when it is opened, then the refusal says where it stays, and the open datacenter stays open', async () => {
  const { profile, tab } = await withWork();
  await tab.files.openFile(sample('reference.json'), true);
  await damage('kept');
  const opened = await tab.files.mine.openKept((await profile.fileStore.list())[0].id);
  expect(opened).toMatchObject({ ok: false, message: expect.stringContaining(KEPT) });
  expect(await openIn(tab)).toMatchObject({ name: FIRST });
  expect(await unopenedIn(tab)).toMatchObject([{ name: NAME, text: BROKEN }]);
});

it('given a damaged datacenter before a change, when the change is undone, then that one gets an entry, which outlasts the changed one', async () => {
  const { tab } = await withWork();
  const changes = createAppliedChanges(tab.files);
  await tab.files.openFile(sample('reference.json'), false);
  const { name } = (await tab.saved()).scenario.clusters[0];
  await tab.until(changes.apply({ repairs: false, changes: [{ kind: 'oneMoreNode', name }] }));
  const [changed] = await tab.files.mine.list();
  await damage('earlier');
  await expect(changes.takeBack()).rejects.toThrow(KEPT);
  await tab.files.mine.remove(changed.id);
  expect(await unopenedIn(tab)).toMatchObject([{ name: `${FIRST} (before a change)`, text: BROKEN }]);
});

describe('the open datacenter', () => {
  const loseFirstAction: Parameters<MemoryDisk['edit']>[0] = (disk) => {
    disk.checkpoints = [];
    disk.entries.shift();
  };

  it.each<[string, typeof loseFirstAction, string]>([
    ['record', (disk) => void (disk.record = null), 'Damaged datacenter'],
    ['first action', loseFirstAction, NAME],
  ])(
    'given its lost %s, when the page is reloaded twice, then all that was stored is in one entry',
    async (_, change, name) => {
      const { profile } = await withWork();
      profile.disk.edit(change);
      const stored: unknown = JSON.parse(JSON.stringify(profile.disk.stored()));
      const tab = await openTab(await profile.start());
      expect(tab.notice()).toMatch(/\. A copy of the datacenter as it was stored is under File, Open\.$/);
      const entries = await unopenedIn(await openTab(await profile.start()));
      expect(entries).toMatchObject([{ name }]);
      expect(JSON.parse(entries[0].text)).toHaveProperty('stored', stored);
    },
  );

  it('given such an entry, when it is opened, changed and left, then it is as it was', async () => {
    const { profile } = await withWork();
    profile.disk.edit(loseFirstAction);
    const tab = await openTab(await profile.start());
    const before = await unopenedIn(tab);
    await tab.files.mine.openKept(before[0].id);
    expect(await openIn(tab)).toMatchObject({ name: NAME, actions: 1 });
    await tab.link.send('pauseVm', { vm: 'vm:3' });
    await tab.files.openFile(sample('reference.json'), true);
    expect(await unopenedIn(tab)).toEqual(before);
  });

  it('given a design that is no design, when a sample is opened instead, then all that was stored is kept', async () => {
    const { profile } = await withWork();
    profile.disk.edit((disk) => Object.assign(disk.record!, { scenario: { name: 7 } }));
    profile.disk.edit(loseFirstAction);
    const tab = await openTab(await profile.start());
    expect(await tab.until(tab.files.openFile(sample('reference.json'), true))).toMatchObject({ ok: true });
    expect(await unopenedIn(tab)).toMatchObject([{ text: expect.stringContaining('pauseVm') }]);
  });

  it('given damage and no room for a copy, when the user continues, then nothing is overwritten, and the user is notified', async () => {
    const { profile } = await withWork();
    profile.disk.edit(loseFirstAction);
    const stored = structuredClone(profile.disk.stored());
    vi.stubGlobal('indexedDB', undefined);
    const tab = await openTab(await profile.start());
    await tab.link.send('pauseVm', { vm: 'vm:3' });
    expect(profile.disk.stored()).toEqual(stored);
    expect(tab.notice()).toContain('Nothing is stored for now');
  });
});
