/** Import again, with the real worker and My datacenters. */
import { afterEach, expect, it, vi } from 'vitest';
import { PRESETS } from '../../simulation/domain/targets/targets.ts';
import type { FixCandidate } from '../../simulation/domain/replay/applied-change.ts';
import { answer } from '../import/inventory/tasks.ts';
import type { ImportChoices, ImportInput } from '../import/inventory/review.ts';
import { createFileStore } from '../../simulation/replay/files/file-store.ts';
import { createProfile, openTab, sample, type Tab } from '../../console/datacenters/testing/browser.ts';
import { createAppliedChanges } from './applied-changes.ts';
import { importOf } from './kept-import.ts';

afterEach(() => vi.unstubAllGlobals());

const SECRET = 'door code 4711';
const MACHINES = `VM,Powerstate,CPUs,Memory,Cluster,Host,Annotation
mail,poweredOn,2,4096,North,oak,${SECRET}
shop,poweredOn,2,4096,North,elm,
wiki,poweredOn,2,4096,South,ash,
dns,poweredOn,2,4096,South,yew,`;
const HOSTS = `Host,Cluster,# Memory,# Cores
oak,North,65536,8
elm,North,65536,8
ash,South,65536,8
yew,South,65536,8`;

const inputOf = (choices: Partial<ImportChoices> = {}): ImportInput => ({
  sources: [
    { name: 'vInfo.csv', content: new Blob([MACHINES]) },
    { name: 'vHost.csv', content: new Blob([HOSTS]), choices: { 0: { rows: 'hosts' } } },
  ],
  choices: { answers: {}, leftOut: [], ...choices },
});

const converted = ({ sources, choices }: ImportInput) => answer({ given: sources, choices });

const openImport = async () => {
  const profile = createProfile();
  const tab = await openTab(await profile.start());
  await tab.until(tab.files.openFile((await converted(inputOf())).file!, true, inputOf()));
  return { profile, tab, changes: createAppliedChanges(tab.files) };
};

const reimport = async (tab: Tab, input: ImportInput) =>
  tab.until(createAppliedChanges(tab.files).reimport((await converted(input)).file!, input));

const keptIn = (tab: Tab) => tab.until(importOf(tab.files));
const moreIn = (name: string): FixCandidate => ({ repairs: false, changes: [{ kind: 'oneMoreNode', name }] });

it('given an import, then its files stay with its entry and its copy, until both are deleted, and are in no saved file', async () => {
  const { profile, tab: first } = await openImport();
  const [{ id }] = await first.until(first.files.mine.list());
  await first.until(first.files.openFile(sample('reference.json'), true));
  expect(await keptIn(first)).toBeNull();

  const tab = await openTab(await profile.start());
  const { mine } = tab.files;
  const entry = async (isWanted: (it: { id: number; name: string }) => boolean) =>
    (await tab.until(mine.list())).find(isWanted)!;
  await tab.until(mine.duplicate(await entry((it) => it.id === id)));
  const copy = await entry(({ name }) => name.endsWith('(copy)'));
  await tab.until(mine.remove(id));
  await tab.until(mine.openKept(copy.id));
  const { sources } = (await keptIn(tab))!;
  expect(
    await Promise.all(sources.map(async (it) => [it.name, await it.content.text(), it.choices])),
  ).toEqual([
    ['vInfo.csv', MACHINES, undefined],
    ['vHost.csv', HOSTS, { 0: { rows: 'hosts' } }],
  ]);
  expect(JSON.stringify(await tab.saved())).not.toContain(SECRET);
  await tab.until(mine.remove(copy.id));
  expect(await createFileStore('failover-lab imports /').list()).toEqual([]);
});

it('given targets, a quote and an applied change, when the import gets other answers, then all are kept, and each is one Undo', async () => {
  const { tab, changes } = await openImport();
  await tab.link.send('setTargets', PRESETS.standard.targets);
  await tab.link.send('configureMoney', { renewalQuote: 9_000 });
  await tab.until(changes.apply(moreIn('North')));
  const summary = async () => {
    const scenario = await tab.files.setup();
    const { answers } = (await keptIn(tab))!.choices;
    const isAnswered = scenario.assumptions!.some((it) => it.topic === 'switches' && it.answered);
    return [scenario.hosts.length, scenario.targets, scenario.money?.renewalQuote, answers, isAnswered];
  };
  // The fifth host is renewed at the quote's price per core.
  const work = [5, PRESETS.standard.targets, 11_250];
  await reimport(tab, inputOf({ answers: { switches: 'one' } }));
  await tab.until(changes.answer({ switches: 'two' }));
  const imports = createFileStore('failover-lab imports /');
  expect((await imports.fileOf((await imports.list())[0].id))!.size).toBe(0);
  expect(await summary()).toEqual([...work, { switches: 'two' }, true]);
  await tab.until(changes.undo());
  expect(await summary()).toEqual([...work, { switches: 'one' }, true]);
  await tab.until(changes.undo());
  expect(await summary()).toEqual([...work, {}, false]);
  await tab.until(changes.undo());
  expect((await summary())[0]).toBe(4);
  expect(await tab.until(tab.files.mine.list())).toHaveLength(1);
});

it('given a change of a cluster, when the import leaves that cluster out, then the user is notified, and Undo brings it back', async () => {
  const { tab, changes } = await openImport();
  await tab.until(changes.apply(moreIn('South')));
  const { key } = (await converted(inputOf())).review.groups.find(({ title }) => title.includes('South'))!;
  await reimport(tab, inputOf({ leftOut: [key] }));
  expect((await tab.saved()).scenario.hosts.map(({ name }) => name).toSorted()).toEqual(['elm', 'oak']);
  expect(tab.notice()).toMatch(/^Left out.*South/);
  await tab.until(changes.undo());
  expect((await tab.saved()).scenario.hosts).toHaveLength(5);
});
