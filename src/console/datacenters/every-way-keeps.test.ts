/** Each way of opening a datacenter, against each kind of work that may be open. */
import { globSync, readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { newDrillSession } from '../../learn/model/drill-session.ts';
import { SUGGESTED } from '../../plan/import/inventory/review.ts';
import { drillFrom, drillJson } from '../../learn/drill/testing/drills.ts';
import { datacenterOf } from '../../learn/lesson/testing/learner.ts';
import { openOtherWith } from '../../app/startup/open-other.ts';
import { valueOrThrow, type ListedDatacenter } from './my-datacenters.ts';
import { createProfile, found, openTab, sample, type Tab } from './testing/browser.ts';

afterEach(() => vi.unstubAllGlobals());

const PLACE = { step: 0, since: 0, guess: null, answers: [] };
const OTHER = 'bare-hosts.json';

const other = ({ files }: Tab) => found(files, { type: 'read', bytes: sample(OTHER) });
const drill = (id: string) => newDrillSession(drillFrom(drillJson(id)), id, 0);
const lesson = (id: 'why-quorum' | 'the-witness') =>
  ({ scenario: datacenterOf(id), exercise: { kind: 'lesson', id, place: PLACE } }) as const;

/** The screens that replace the datacenter, by the function that they call. */
const WAYS: Record<string, (tab: Tab) => Promise<unknown>> = {
  'a sample, New datacenter or Assessment': ({ files }) => files.openFile(sample(OTHER), true),
  'an import': ({ files }) => files.openFile(sample(OTHER), true, { sources: [], choices: SUGGESTED }),
  'a file or a link': async (tab) => tab.files.open(await other(tab), true),
  'a replay link': async (tab) => tab.files.play(await other(tab), true),
  'a question': async (tab) => tab.files.playLegs((await other(tab)).scenario, [], true),
  'a story or a watched failure': async (tab) =>
    tab.files.openAtEnd({ ...(await other(tab)).scenario, untilMs: 1_000 }),
  'a design of Options': async (tab) => tab.files.mine.openBeside((await other(tab)).scenario),
  'another version': async (tab) => tab.files.mine.openVersion(await other(tab), []),
  'My datacenters': async ({ files }) =>
    files.mine.openKept((await files.mine.list()).find(({ name }) => name.startsWith('Dell'))!.id),
  'a lesson': ({ files }) => files.exercises.begin(lesson('the-witness')),
  'a drill': ({ files }) => files.exercises.begin(drill('empty-a-host')),
  'the API': async (tab) => openOtherWith(async () => tab.files)((await other(tab)).scenario, null),
};

const WORK: Record<string, (tab: Tab) => Promise<unknown>> = {
  'a datacenter': ({ files }) => files.openFile(sample('two-node.json'), true),
  'a lesson': ({ files }) => files.exercises.begin(lesson('why-quorum')),
  'a drill': async ({ files, link }) => {
    await files.exercises.begin(drill('empty-a-host'));
    await link.timeline('exercise', { kind: 'start' });
    valueOrThrow(await link.timeline('exercise', { kind: 'hint', hint: 0 }));
  },
};

const shownIn = async (tab: Tab) => {
  await tab.advance(0);
  const { at, tables, exercise } = tab.store.getState();
  return { at, exercise, vms: [...tables.vms.values()] };
};

const working = async (work: string) => {
  const profile = createProfile();
  vi.stubGlobal('location', { hash: '' });
  const tab = await openTab(await profile.start());
  await tab.link.send('pauseVm', { vm: 'vm:1' });
  await WORK[work](tab);
  await tab.advance(5_000);
  expect(await tab.link.send('pauseVm', { vm: 'vm:2' })).toMatchObject({ ok: true });
  await tab.advance(20_000);
  return { profile, tab, before: await shownIn(tab), known: await tab.files.mine.list() };
};

const CASES = Object.keys(WORK).flatMap((work) => Object.keys(WAYS).map((way) => ({ work, way })));

it.each(CASES)(
  'given work in $work, when $way replaces it, then it opens again as it was, after a reload',
  async ({ work, way }) => {
    const { profile, tab, before, known } = await working(work);
    await tab.until(WAYS[way](tab));
    await tab.files.mine.list();
    const later = await openTab(await profile.start());
    const isOfWork = ({ id, name, unfinished }: ListedDatacenter) =>
      work === 'a datacenter'
        ? name.startsWith('Two nodes')
        : unfinished && !known.some((one) => one.id === id);
    const entries = (await later.files.mine.list()).filter(isOfWork);
    expect(entries).toHaveLength(1);
    expect(await later.until(later.files.mine.openKept(entries[0].id))).toMatchObject({ ok: true });
    expect(await shownIn(later)).toEqual(before);
    expect((await later.files.mine.list()).filter(({ unfinished }) => unfinished)).toEqual([]);
  },
);

it.each(CASES)(
  'given work in $work and a full disk, then $way does not replace it',
  async ({ work, way }) => {
    const { tab, before } = await working(work);
    const full = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
      throw new DOMException('full', 'QuotaExceededError');
    });
    await tab.until(WAYS[way](tab).catch(() => {}));
    full.mockRestore();
    expect(await shownIn(tab)).toEqual(before);
  },
);

it('given a drill that was opened again, when it is left, then the datacenter that it replaced returns, and the attempt is gone', async () => {
  const { tab } = await working('a drill');
  const { mine, exercises } = tab.files;
  await tab.files.openFile(sample(OTHER), true);
  await tab.until(mine.openKept((await mine.list()).find(({ unfinished }) => unfinished)!.id));
  await tab.until(exercises.leave());
  expect((await tab.saved()).scenario.name).toBe((await other(tab)).scenario.name);
  expect((await mine.list()).filter(({ unfinished }) => unfinished)).toEqual([]);
});

it('given the sources of the page, then only My datacenters tells the worker to open a datacenter', () => {
  const sources = globSync('{src,mocks}/**/*.{ts,tsx}').filter((file) => !/\.test\.|testing/.test(file));
  expect(sources.filter((file) => /link\.open\b/.test(readFileSync(file, 'utf8')))).toEqual([
    'src/console/datacenters/my-datacenters.ts',
  ]);
});
