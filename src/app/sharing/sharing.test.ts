/** Whatever is shared opens in an empty profile as it was, and can be shared in turn. */
import { readdirSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { afterEach, expect, it, vi } from 'vitest';
import { sampleText } from '../../testing/released.ts';
import { COURSE } from '../../learn/model/course.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { loadMoney } from '../../present/views/saved-amounts.ts';
import { bundledDrill, drillJson } from '../../learn/drill/testing/drills.ts';
import { STORIES } from '../../present/story/catalog.ts';
import { played } from '../../present/story/testing/files.ts';
import { LARGEST_SHARED_MB, readShared, writeShared } from '../../simulation/replay/files/shared-file.ts';
import { eachNth } from '../../testing/sample-size.ts';
import { DATACENTERS } from '../../console/datacenters/datacenters.ts';
import { valueOrThrow } from '../../console/datacenters/my-datacenters.ts';
import { createProfile, openTab, sample, type Tab } from '../../console/datacenters/testing/browser.ts';
import { loadStory } from '../../present/story-files.ts';
import { saveTurn } from '../../learn/pages/items.ts';
import { SHARED_STORY } from '../../present/story-address.ts';
import { beginDrill } from '../../learn/pages/trainer/begin-drill.ts';
import { savedDrills } from '../../learn/pages/trainer/saved-drills.ts';
import { isLocalAddress } from '../../console/sharing/link-reach.ts';
import { receiveShared } from './receive.ts';
import { withSharedStory } from '../../present/shared-story.ts';
import { contentOfPage, TEMPLATE } from './testing/pages.ts';
import { sharedAgenda, sharedDrill, sharedStory } from './testing/samples.ts';
import { receiveAgenda } from '../../learn/pages/shared-course.ts';

afterEach(() => vi.unstubAllGlobals());

const emptyProfile = () => {
  const profile = createProfile();
  vi.stubGlobal('document', { baseURI: 'http://lab.test/' });
  vi.stubGlobal('fetch', async () => new Response(TEMPLATE));
  return profile;
};

const contentOf = async (written: object) => contentOfPage(await (written as { file: Blob }).file.text());

/** Opens content as the first datacenter of an empty profile. */
const arrive = async (content: string): Promise<Tab> => {
  const worker = await emptyProfile().start();
  const received = await receiveShared(await readShared(content));
  if (!received.ok) throw new Error(received.reason);
  return openTab(worker, { openCarried: async (open) => (await received.open?.(open))?.ok === true });
};

const stateOf = async (tab: Tab) => ({
  hash: valueOrThrow(await tab.until(tab.link.ask('state', {}))).hash,
  actions: (await tab.saved()).past.actions,
});

it.each(eachNth(8, DATACENTERS))(
  'given $name with a history, then it arrives twice in that state',
  async ({ file }) => {
    const sender = await openTab(await emptyProfile().start());
    await sender.until(sender.files.openFile(sample(file), false));
    await sender.link.transport({ kind: 'pause' });
    await sender.until(sender.link.send('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:1' } }));
    await sender.advance(MINUTE);
    const sent = await stateOf(sender);
    expect(sent.actions).not.toEqual([]);
    const share = async ({ files }: Tab) => arrive(await contentOf(await files.pageExportRequest().real()));

    const first = await share(sender);
    expect(await stateOf(first)).toEqual(sent);
    expect(await stateOf(await share(first))).toEqual(sent);
  },
);

const openStory = async (content: string) =>
  withSharedStory({ stories: [], leading: [], open: loadStory }, await readShared(content)).open(
    SHARED_STORY,
    {
      signal: new AbortController().signal,
      onProgress: () => {},
    },
  );

it.each(eachNth(STORIES.length, STORIES.map(({ id }) => id).toSorted()))(
  'given the story %s, then it arrives twice as the same story',
  async (id) => {
    emptyProfile();
    const first = await openStory(await writeShared(sharedStory(id)));
    const second = await openStory(await contentOf(await first.asPage(false, {})));
    const expected = played(id);
    expect([await first.whole, await second.whole]).toEqual([expected, expected]);
  },
);

it('given a story with the presenter’s amounts, then the recipient has them, unless they are unsound', async () => {
  emptyProfile();
  const own = await openStory(await writeShared(sharedStory('a-dead-node')));
  const moneyAfter = async (repairMs: number) => {
    const page = await own.asPage(false, { amounts: { currency: 'EUR', repairMs, perHour: {} } });
    const { opening, shared } = await openStory(await contentOf(page));
    return loadMoney(opening, shared);
  };
  expect(await moneyAfter(MINUTE)).toEqual({ amounts: { currency: 'EUR', repairMs: MINUTE, perHour: {} } });
  expect(await moneyAfter(-1)).toEqual({});
});

const DRILLS = readdirSync('public/drills').map((file) => file.replace('.json', ''));

it.each(eachNth(16, DRILLS))(
  'given the drill %s, then it arrives as if begun from its file, and is kept to send',
  async (id) => {
    const shown = async (tab: Tab) => {
      await tab.advance(0);
      const { exercise, tables, at } = tab.store.getState();
      return { exercise, at, vms: [...tables.vms.values()] };
    };
    const { identity } = bundledDrill(id);
    const sender = await openTab(await emptyProfile().start());
    // Both begin the same attempt, which decides the hidden cause.
    saveTurn(identity, 0);
    await sender.until(beginDrill(sender.files.exercises, drillJson(id), false));
    const begun = await shown(sender);
    expect(begun.exercise).toMatchObject({ phase: 'briefing', identity });
    saveTurn(identity, 0);

    expect(await shown(await arrive(await writeShared(sharedDrill(id))))).toEqual(begun);
    expect(await savedDrills.list()).toMatchObject([{ file: drillJson(id) }]);
  },
);

const courseIn = async (content: string) => {
  emptyProfile();
  const read = await readShared(content);
  return read.ok && receiveAgenda(read.file);
};

it('given an agenda of all lessons and drills, then all of them arrive', async () => {
  const ids = [...COURSE.map(({ id }) => id), ...DRILLS];
  const course = await courseIn(await writeShared(sharedAgenda([...ids, drillJson(DRILLS[0])])));
  const items = [...ids, bundledDrill(DRILLS[0]).identity];
  expect(course).toEqual({ title: 'An afternoon', items, isSingleDrill: false });
});

it('given an agenda with a setup, then it opens on that datacenter, and its drills are kept', async () => {
  const file = new Blob([sampleText('agenda-2/agenda.json.gz')]);
  const tab = await arrive(await writeShared({ kind: 'agenda', title: '', file }));
  expect((await tab.saved()).scenario.name).toBe('Food wholesaler');
  expect(await savedDrills.list()).toHaveLength(6);
});

it('given what an earlier version shared, then each kind opens', async () => {
  const kinds = ['datacenter', 'story', 'drill', 'agenda'];
  const [datacenter, story, drill, agenda] = kinds.map((kind) => sampleText(`shared-1/${kind}.txt.gz`));
  const { actions } = await stateOf(await arrive(datacenter));
  expect(actions.map(({ name }) => name)).toContain('forceQuorum');
  expect((await (await openStory(story)).whole).beats.length).toBeGreaterThan(1);
  expect((await arrive(drill)).store.getState().exercise).toMatchObject({ phase: 'briefing' });
  expect(await courseIn(agenda)).toHaveProperty('items.length', 2);
});

const envelope = (text: string | Uint8Array) => gzipSync(text, { level: 1 }).toString('base64');
const head = (kind: string, version = 1) => `{"format":"failover-lab-shared/${version}","kind":"${kind}"}\n`;
const whole = envelope(head('drill') + JSON.stringify(drillJson('empty-a-host')));

it.each([
  ['nothing', () => '', /damaged/],
  ['other text', () => 'not Base64!', /damaged/],
  ['a cut', () => whole.slice(0, 400), /damaged/],
  ['changed letters', () => `${whole.slice(0, 400)}AAAA${whole.slice(404)}`, /damaged/],
  ['another format', () => envelope('{}\n'), /damaged/],
  ['a later format', () => envelope(head('drill', 2)), /newer version/],
  ['an unknown kind', () => envelope(head('film')), /newer version/],
  ['too much text', () => 'A'.repeat(2e6 * LARGEST_SHARED_MB), /larger than 32 MB/],
  [
    'too much once unpacked',
    () => envelope(new Uint8Array(1e6 * LARGEST_SHARED_MB + 1)),
    /larger than 32 MB/,
  ],
  ['a wrong datacenter', () => envelope(`${head('datacenter')}{"format":"failover-lab/1"}`), /^\w+: /],
  ['a wrong drill', () => envelope(`${head('drill')}{`), /\w/],
  ['a wrong agenda', () => envelope(`${head('agenda')}{"format":"failover-lab-agenda/1"}`), /^title: /],
])('given content with %s, then it is refused with a reason', async (_, content, reason) => {
  expect(await receiveShared(await readShared(content()))).toEqual({
    ok: false,
    reason: expect.stringMatching(reason),
  });
});

it('given an address, then it is local if no other computer can open it', () => {
  const local = [
    'http://localhost:4173',
    'http://a.localhost',
    'http://127.1',
    'http://[::1]',
    'http://0.0.0.0',
    'file:///a.html',
  ];
  const others = [
    'https://example.com',
    'http://localhost.example.com',
    'http://127.example.com',
    'http://192.0.2.1',
  ];
  expect([...local, ...others].filter((address) => isLocalAddress(new URL(address)))).toEqual(local);
});
