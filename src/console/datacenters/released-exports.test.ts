/** After an update, a datacenter that a released version stored can be saved, linked and reported on. */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { buildReport } from '../../simulation/what-if/report/report.ts';
import { finished } from '../../simulation/what-if/testing/histories.ts';
import { createJournal } from '../../simulation/worker/persistence/idb-journal.ts';
import { createLab } from '../../simulation/worker/testing/lab.ts';
import { readReleased, samplesIn } from '../../testing/released.ts';
import { restoreDatabase } from '../../simulation/worker/testing/stored-database.ts';
import type { IncomingSource } from './datacenter-files.ts';
import { createProfile, found, openTab } from './testing/browser.ts';

/** Corrected rules play some of the other samples differently, which makes them unfit for a link. */
const samples = samplesIn('world-*').filter((path) => /a-node-is-evacuated|quorum-is-forced/.test(path));

afterEach(() => vi.unstubAllGlobals());

const afterTheUpdate = async (path: string) => {
  const { database } = readReleased(path);
  const profile = createProfile();
  await restoreDatabase(profile.databases, database);
  const journal = createJournal({
    factory: () => profile.databases,
    name: database.name,
    id: 'new',
    now: () => 0,
  });
  const tab = await openTab(await createLab({ journal, build: 'new' }));
  return { ...tab, profile, sent: await tab.saved() };
};

/** What a colleague with another build has after opening it. */
const received = async (from: IncomingSource) => {
  const tab = await openTab(await createProfile().start('other'));
  const read = await found(tab.files, from);
  await tab.files.open(read, true);
  const { at, actions, shown, branches } = (await tab.saved()).past;
  return {
    at,
    actions,
    shown,
    branches: branches?.length,
    notice: tab.notice(),
    replayFrom: read.replayFrom,
  };
};

const linkOf = (link: string | object): IncomingSource => {
  if (typeof link !== 'string') throw new Error(`There is no link: ${JSON.stringify(link)}`);
  return { type: 'link', hash: new URL(link).hash };
};

describe.each(samples)('given %s', (path) => {
  it('when it is saved, linked and reported on, then each leads to its history and its state', async () => {
    const { files, profile, sent } = await afterTheUpdate(path);
    const { at, actions, shown, branches } = sent.past;
    const period = { from: 1_000, to: at };
    await files.save();
    const file: IncomingSource = { type: 'read', bytes: profile.downloads[0].bytes };
    const [link, replay] = [await files.link(), await files.link(period)];

    const same = { at, actions, shown, notice: null };
    expect(await received(file)).toMatchObject({ ...same, branches: branches?.length });
    expect(await received(linkOf(link))).toMatchObject(same);
    expect(await received(linkOf(replay))).toMatchObject({ ...same, replayFrom: 1_000 });
    expect(finished(buildReport({ scenario: sent.scenario, actions, at, shown }))).toMatchObject({
      isFaithful: true,
    });
  });
});
