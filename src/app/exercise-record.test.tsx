/** A disaster that a learner passed, from the file that was handed in to the printed record. */
import { act, cleanup, fireEvent, screen, waitFor } from '@testing-library/react';
import { readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { openMarkedConsole } from '../console/datacenters/testing/marked-console.tsx';
import { disasterFile } from '../learn/drill/disaster/disaster.ts';
import { solutionAttemptOf } from '../learn/drill/judge.ts';
import { drillFrom } from '../learn/drill/testing/drills.ts';
import { readinessOf, realTitleOf } from '../learn/model/readiness.ts';
import { DEFAULT_RULE } from '../learn/model/ready-rule.ts';
import { resultsIn, SCORING } from '../learn/model/result.ts';
import { openResult, resultsDesk } from '../learn/pages/trainer/results-desk.ts';
import { Results } from '../learn/pages/trainer/results.tsx';
import { writeHandIn } from '../learn/trainer/hand-in.ts';
import { PlanPaper } from '../plan/runbook/views/paper/plan-paper.tsx';
import { tableOf } from '../plan/risks/worker/table/testing/tables.ts';
import type { TakenAction } from '../simulation/domain/exercise/attempt.ts';
import { productDatacenter } from '../testing/datacenters/product-datacenters.ts';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

const press = async (name: string | RegExp) => fireEvent.click(await screen.findByRole('button', { name }));

it('given a passed restore from the backups, when its record is printed and its attempt opened, then no real test is recorded', async () => {
  vi.stubGlobal(
    'fetch',
    async (url: URL | string) =>
      new Response(readFileSync(`public${new URL(url, 'http://lab.test/').pathname}`)),
  );
  const lab = await openMarkedConsole({});
  const files = await lab.later();
  await files.openFile(new Blob([readFileSync('public/datacenters/wholesaler.json')]), false);
  const setup = await files.setup();
  const drawn = disasterFile(setup, { failure: 'array', subject: setup.arrays[0].name });
  const file = drawn.ok ? drawn.file : {};
  const drill = drillFrom(file);
  const { identity, title, takeoverMs } = drill;
  const solved = solutionAttemptOf(drill, 0);
  expect(solved.actions.map(({ name }) => name).join()).toMatch(/restore/i);
  const handIn = (learner: string, ...more: TakenAction[]) => {
    const attempt = { ...solved, actions: [...more, ...solved.actions] };
    const attempts = [{ item: identity, drill: { identity, title }, score: 100, scoring: SCORING, attempt }];
    const items = [{ kind: 'drill' as const, title, attempts, file }];
    return writeHandIn({ learner, savedAt: '2026-03-02T10:00:00Z', items }).file;
  };
  const tested = {
    at: takeoverMs,
    name: 'changeBackupStore',
    args: { store: 'store:1', lastTested: '2026-03-02' },
  };
  const dropped = [file, handIn('Ada'), handIn('Ben', tested), handIn('Dan')].map(
    (one) => new File([JSON.stringify(one)], 'file'),
  );
  await act(async () => void lab.show(<Results files={lab.later} dropped={dropped} onClose={() => {}} />));

  await screen.findByRole('button', { name: 'Ben: Not ready: 1 missing' });
  await screen.findByText(/^Added 3 files/);
  // Two learners who follow the runbook have the same steps, without having copied them.
  screen.getByRole('button', { name: 'Dan: Ready' });
  await press('Ada: Ready');
  await press('Record to sign…');
  const services = await screen.findByRole('table', { name: `${title} (failure at 08:30)` });
  const rows = Array.from(services.querySelectorAll('tbody tr'), (row) =>
    Array.from(row.children, (it) => it.textContent),
  );
  expect(rows.map(([name]) => name)).toContain('Files');
  // The solution is the runbook.
  expect(rows.map(([, down, , lost]) => [down, lost])).toEqual(
    rows.map(([, , down, , lost]) => [down, lost]),
  );
  vi.stubGlobal('print', vi.fn());
  await press('Print record');
  await waitFor(() => expect(print).toHaveBeenCalled());
  fireEvent(window, new Event('afterprint'));
  expect(await files.setup()).toEqual(setup);

  cleanup();
  const [result] = resultsIn(handIn('Ada'));
  expect(await lab.until(openResult(files.exercises, result, true))).toMatchObject({ ok: true });
  // The open datacenter is now that of the attempt, in which machines were restored.
  expect((await lab.until(files.setup())).backupStores).toEqual(setup.backupStores);
  await lab.until(files.exercises.leave());
  const after = await files.setup();
  expect(after.backupStores).toEqual(setup.backupStores);
  await act(async () => void lab.show(<PlanPaper table={tableOf(after, true)} setup={after} />));
  screen.getByText('Last real test: none recorded');
}, 120_000);

it('given a hand-in with neutral names, when the real drill follows, then the learner is ready, and the record gets the real names', async () => {
  await resultsDesk.remove((await resultsDesk.list()).grid.learners);
  const setup = { ...productDatacenter('wholesaler'), realNames: true };
  const drawn = disasterFile(setup, { failure: 'site', subject: 'Server room' });
  const file = drawn.ok ? drawn.file : {};
  const drill = drillFrom(file);
  const { identity, title } = drill;
  const attempt = solutionAttemptOf(drill, 0);
  const attempts = [{ item: identity, drill: { identity, title }, score: 100, scoring: SCORING, attempt }];
  const items = [{ kind: 'drill' as const, title, attempts, file }];
  const judged = async (content: object) => {
    await resultsDesk.add([new File([JSON.stringify(content)], 'file')]);
    return readinessOf((await resultsDesk.list()).grid.learners[0], DEFAULT_RULE);
  };

  const neutral = writeHandIn({ learner: 'Cleo', savedAt: '2026-03-02T10:00:00Z', items }, true).file;
  expect(JSON.stringify(neutral)).not.toContain('Server room');
  expect((await judged(neutral)).verdict).toBe('unjudged');
  const {
    verdict,
    items: [item],
  } = await judged(file);
  expect([verdict, realTitleOf(item), item.attempt?.check.played?.services?.[0].name]).toEqual([
    'ready',
    title,
    'Picking',
  ]);
});
