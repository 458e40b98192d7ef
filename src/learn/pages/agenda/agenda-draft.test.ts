import { afterEach, expect, it, vi } from 'vitest';
import { createProfile } from '../../../console/datacenters/testing/browser.ts';
import { writeStored } from '../../../console/ui/stored.ts';
import { drillFrom, drillJson } from '../../drill/testing/drills.ts';
import { saveDrill } from '../trainer/saved-drills.ts';
import { loadAgendaDraft, saveAgendaDraft } from './agenda-draft.ts';

afterEach(() => vi.unstubAllGlobals());

it('given the ticks of an earlier version, then they are the agenda until it is changed, and the last change stays', async () => {
  createProfile();
  vi.stubGlobal('document', { baseURI: 'http://lab.test/' });
  const file = { ...drillJson('empty-a-host'), title: 'Of my own' };
  const drill = drillFrom(file);
  await saveDrill({ drill, file });
  writeStored('failover-lab.agenda-items', ['the-witness', 'deleted-since', drill.identity]);

  const draft = await loadAgendaDraft();
  expect(draft.file.items).toEqual(['the-witness', file]);

  const titled = (title: string) => ({ file: { ...draft.file, title }, leftOut: ['Fire'] });
  saveAgendaDraft(titled('M'));
  await loadAgendaDraft();
  for (const title of ['Mo', 'Monday']) saveAgendaDraft(titled(title));
  expect(await loadAgendaDraft()).toEqual(titled('Monday'));
});
