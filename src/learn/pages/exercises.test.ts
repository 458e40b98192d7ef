/** A lesson or a drill never costs the user the datacenter that was open. */
import { afterEach, expect, it, vi } from 'vitest';
import type { LessonId } from '../model/course.ts';
import { datacenterOf } from '../lesson/testing/learner.ts';
import { createProfile, openTab, sample, type Tab } from '../../console/datacenters/testing/browser.ts';
import { valueOrThrow } from '../../console/datacenters/my-datacenters.ts';
import { parseRoute } from '../../console/routing/routing.ts';

afterEach(() => vi.unstubAllGlobals());

const PLACE = { step: 0, since: 0, guess: null, answers: [] };

const begin = ({ files }: Tab, id: LessonId, keep = true) =>
  files.exercises.begin({ scenario: datacenterOf(id), exercise: { kind: 'lesson', id, place: PLACE } }, keep);

const stateOf = async ({ link }: Tab) => {
  const { datacenter, at, hash, commands, transport } = valueOrThrow(await link.ask('state', {}));
  return { name: datacenter.name, at, hash, commands, mode: transport.mode, speed: transport.speed };
};

/** `isWorkedIn`: with an action of the user, which makes it one of My datacenters. */
const withDatacenter = async (isWorkedIn: boolean) => {
  const profile = createProfile();
  vi.stubGlobal('location', { hash: '#/storage' });
  const worker = await profile.start();
  const tab = await openTab(worker);
  await tab.files.openFile(sample('two-node.json'), true);
  if (isWorkedIn) await tab.link.send('pauseVm', { vm: 'vm:1' });
  await tab.link.transport({ kind: 'speed', speed: 5 });
  await tab.advance(90_000);
  return { profile, worker, tab, before: await stateOf(tab) };
};

it.each([true, false])(
  'given a datacenter (worked in: %s), when two lessons and a reload pass, then leaving returns to it as it was',
  async (isWorkedIn) => {
    const { profile, tab, before } = await withDatacenter(isWorkedIn);
    await begin(tab, 'why-quorum');
    await tab.link.send('pauseVm', { vm: 'vm:2' });
    location.hash = '#/jobs';
    await begin(tab, 'the-witness');
    await tab.link.send('pauseVm', { vm: 'vm:3' });

    const reloaded = await openTab(await profile.start());
    expect((await reloaded.files.exercises.ownScenario()).name).toBe(before.name);
    expect(await reloaded.files.exercises.leave()).toMatchObject({ ok: true });
    expect(await stateOf(reloaded)).toEqual(before);
    expect(location.hash).toBe('#/storage');
    expect((await reloaded.files.mine.list()).toSorted((a, b) => b.id - a.id)).toMatchObject([
      { state: 'An unfinished lesson' },
      ...(isWorkedIn ? [{ name: before.name, isOpen: true }] : []),
    ]);
  },
);

it('given a lesson without progress, when another datacenter is opened instead, then only the one before it is in My datacenters', async () => {
  const { tab, before } = await withDatacenter(true);
  await begin(tab, 'why-quorum');
  await tab.files.openFile(sample('twelve-nodes.json'), true);
  expect(await tab.files.mine.list()).toMatchObject([{ name: before.name }]);
});

it('given its entry was deleted during the lesson, when the lesson is left, then the datacenter still comes back', async () => {
  const { tab, before } = await withDatacenter(true);
  await begin(tab, 'why-quorum');
  await tab.files.mine.remove((await tab.files.mine.list())[0].id);
  await tab.files.exercises.leave();
  expect(await stateOf(tab)).toEqual(before);
});

it('given two windows, when both leave the lesson, then what the first did afterwards stays', async () => {
  const { worker, tab } = await withDatacenter(false);
  const other = await openTab(worker);
  await begin(tab, 'why-quorum');
  await other.files.exercises.leave();
  await other.link.send('pauseVm', { vm: 'vm:1' });
  await tab.files.exercises.leave();
  expect((await stateOf(tab)).commands).toHaveLength(1);
});

it('given a browser that stores nothing, then a lesson asks first, and the datacenter waits in the page', async () => {
  const { tab, before } = await withDatacenter(false);
  vi.stubGlobal('indexedDB', undefined);
  await tab.link.send('pauseVm', { vm: 'vm:1' });
  await expect(begin(tab, 'why-quorum')).rejects.toThrow(Error);
  expect(await begin(tab, 'why-quorum', false)).toMatchObject({ ok: true });
  await tab.files.exercises.leave();
  expect(await stateOf(tab)).toMatchObject({
    name: before.name,
    at: before.at,
    commands: [{ name: 'pauseVm' }],
  });
});

it.each([
  ['#/map?selected=vm:1', { view: 'overview', selected: 'vm:1' }],
  ['#/validation', { view: 'hosts', tab: 'validation' }],
  ['#/validation?selected=cluster:1&tab=findings', { view: 'hosts', selected: 'cluster:1', tab: 'findings' }],
])(
  'given a datacenter that was set aside at %s, then leaving the lesson shows that content',
  async (hash, route) => {
    const { tab } = await withDatacenter(false);
    location.hash = hash;
    await begin(tab, 'why-quorum');
    await tab.files.exercises.leave();
    expect(location.hash).toMatch(`#/${route.view}?`);
    expect(parseRoute(location.hash.slice(1))).toMatchObject(route);
  },
);
