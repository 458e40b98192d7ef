import { afterEach, expect, it, vi } from 'vitest';
import { createProfile } from '../../../console/datacenters/testing/browser.ts';
import { worstDisastersOf } from '../../drill/disaster/disaster.ts';
import { solutionAttemptOf } from '../../drill/judge.ts';
import { drillFrom } from '../../drill/testing/drills.ts';
import { SCORING } from '../../model/result.ts';
import { writeHandIn } from '../../trainer/hand-in.ts';
import { sampleSetup } from '../../trainer/testing/agendas.ts';
import { openResult, resultsDesk } from './results-desk.ts';

afterEach(() => vi.unstubAllGlobals());

it('given one agenda handed in with neutral and with real names, then the grid has one real column, and both open', async () => {
  createProfile();
  vi.stubGlobal('document', { baseURI: 'http://lab.test/' });
  const made = worstDisastersOf(sampleSetup('wholesaler', { name: 'Birch', realNames: true }))('site')!;
  if (!made.ok) throw new Error(made.reason);
  const drill = drillFrom(made.file);
  const { identity, title } = drill;
  const attempt = solutionAttemptOf(drill, 0);
  const attempts = [{ item: identity, drill: { identity, title }, score: 100, scoring: SCORING, attempt }];
  const items = [{ kind: 'drill' as const, title, file: made.file, attempts }];
  const named = { agenda: 'On call for Birch', datacenter: 'Birch' };
  const work = { learner: 'Ada', savedAt: '2026-03-01T10:00:00Z', ...named, items };
  const files = [made.file, writeHandIn(work, true).file, writeHandIn(work).file];

  await resultsDesk.add(files.map((file) => new File([JSON.stringify(file)], 'file')));

  const { grid, rows } = await resultsDesk.list();
  const handIn = { ...named, items: [{ identity, title }] };
  expect(grid).toMatchObject({ columns: [{ title }], learners: [{ handIns: [handIn, handIn] }] });
  const opened: string[] = [];
  for (const { result } of rows)
    await openResult(
      { begin: async ({ scenario }) => (opened.push(scenario.name), { ok: true }) },
      result,
      true,
    );
  expect(opened.toSorted()).toEqual(['Birch', 'Datacenter']);
});
