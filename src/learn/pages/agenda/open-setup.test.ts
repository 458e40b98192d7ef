import { afterEach, expect, it, vi } from 'vitest';
import { createProfile, openTab } from '../../../console/datacenters/testing/browser.ts';
import { drillJson } from '../../drill/testing/drills.ts';
import { sampleSetup } from '../../trainer/testing/agendas.ts';
import { beginDrill } from '../trainer/begin-drill.ts';
import { openSetup } from './open-setup.ts';

afterEach(() => vi.unstubAllGlobals());

it("given a learner's own datacenter, when an agenda opens twice around a drill, then both are kept once, and the drill returns to the setup", async () => {
  const tab = await openTab(await createProfile().start());
  vi.stubGlobal('document', { baseURI: 'http://lab.test/' });
  vi.stubGlobal('location', { hash: '' });
  const { files } = tab;
  const setup = sampleSetup('wholesaler', { name: 'Brightwater Foods' });
  await tab.until(files.mine.open({ scenario: sampleSetup('two-node', { name: 'Mine' }), past: null }, true));

  await tab.until(openSetup(files, tab.store, setup, true));
  await tab.until(beginDrill(files.exercises, drillJson('empty-a-host'), true));
  await tab.until(openSetup(files, tab.store, setup, true));
  expect(await tab.until(files.mine.isExerciseOpen())).toBe(true);
  await tab.until(files.exercises.leave());

  expect((await tab.saved()).scenario).toEqual(setup);
  expect((await tab.until(files.mine.list())).map(({ name }) => name).toSorted()).toEqual([
    setup.name,
    'Mine',
  ]);
});
