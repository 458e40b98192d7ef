/** A datacenter knows that it holds the user's data, wherever it goes. */
import { afterEach, expect, it, vi } from 'vitest';
import { isPrivateDrill } from '../../simulation/domain/import/real-names.ts';
import { answer } from '../../plan/assessment/worker/tasks.ts';
import type { AssessmentFindings } from '../../plan/assessment/worker/question.ts';
import { SAMPLE_TABLE } from '../../plan/assessment/worker/sample.ts';
import { askTrainer } from '../../learn/trainer/client.ts';
import { drawNight, OWN_DATACENTER } from '../../learn/pages/nights.ts';
import { createProfile, found, openTab, type Tab } from './testing/browser.ts';
import { DEFAULT_HOSTS } from '../../plan/assessment/model/hosts.ts';

afterEach(() => vi.unstubAllGlobals());

const OWN_TABLE = 'Name,Cores,Memory (GB),CPU average (%)\nmail,2,4,10\nweb,2,4,10\n';

const assessed = async (table: string): Promise<object> => {
  const question = {
    title: '',
    source: new Blob([table]),
    choices: {},
    hosts: DEFAULT_HOSTS,
    leaveOut: false,
  };
  return JSON.parse(
    await (((await answer(question)) as AssessmentFindings).datacenter as Blob).text(),
  ) as object;
};

const isMarked = async (tab: Tab, file?: object): Promise<boolean> => {
  const bytes = file instanceof Blob ? file : new Blob([JSON.stringify(file)]);
  if (file) expect(await tab.files.openFile(bytes, false)).toMatchObject({ ok: true });
  await tab.advance(1);
  return tab.files.fileExportRequest().isReal;
};

it("given the user's own table, then its datacenter stays marked until its names are replaced", async () => {
  const profile = createProfile();
  expect(await isMarked(await openTab(await profile.start()), await assessed(OWN_TABLE))).toBe(true);
  const tab = await openTab(await profile.start());
  const { files } = tab;
  expect(await isMarked(tab), 'after a reload').toBe(true);
  await tab.until(files.saveSetup({ ...(await files.setup()), name: 'Mine' }));
  expect(await isMarked(tab), 'changed').toBe(true);
  expect(
    await isMarked(tab, Reflect.get(await files.fileExportRequest().real(), 'file') as Blob),
    'saved',
  ).toBe(true);
  await files.open(
    await found(files, { type: 'link', hash: new URL((await files.link()) as string).hash }),
    false,
  );
  expect(await isMarked(tab), 'from a link').toBe(true);
  const night: unknown = Reflect.get(
    await drawNight(files.exercises, { datacenter: OWN_DATACENTER, night: 1 }),
    'file',
  );
  expect([night, (await askTrainer('neutralDrill', [night])).file].map(isPrivateDrill)).toEqual([
    true,
    false,
  ]);
  expect(await isMarked(tab, (await files.withoutNames()).file), 'with neutral names').toBe(false);
});

it('given datacenters of earlier versions, then the imported and the assessed one are marked, and the sample is not', async () => {
  const tab = await openTab(await createProfile().start());
  const earlier = { ...(await assessed(OWN_TABLE)), realNames: undefined };
  expect(await isMarked(tab)).toBe(false);
  expect(await isMarked(tab, earlier)).toBe(true);
  expect(await isMarked(tab, { ...earlier, name: 'Prod', assumptions: [] })).toBe(true);
  expect(await isMarked(tab, await assessed(SAMPLE_TABLE))).toBe(false);
});
