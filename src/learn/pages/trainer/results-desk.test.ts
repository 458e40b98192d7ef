/** The trainer's check, from the bytes of files to the lines of the CSV file. */
import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Attempt } from '../../../simulation/domain/exercise/attempt.ts';
import type { Drill } from '../../../simulation/domain/exercise/drill.ts';
import { attemptScenarioOf } from '../../../simulation/domain/exercise/drill.ts';
import { EXPORTED_COLUMNS } from '../../views/trainer/result-columns.ts';
import { solutionAttemptOf } from '../../drill/judge.ts';
import { nightFile } from '../../drill/on-call/night.ts';
import { fixedDrill, drillFrom, drillJson, fixedDrillJson } from '../../drill/testing/drills.ts';
import { writeResult } from '../../trainer/result-file.ts';
import { textTableOf } from '../../../console/ui/grid/grid-table.ts';
import { createProfile } from '../../../console/datacenters/testing/browser.ts';
import type { Exercises } from '../../../console/datacenters/exercises.ts';
import { openResult, resultsDesk } from './results-desk.ts';

const ID = 'sql-is-unreachable';
const DRILL = fixedDrill(ID);
/** In this variant, the solution is one request for a repair. */
const SOLVED = solutionAttemptOf(DRILL, 1);

beforeEach(async () => {
  createProfile();
  vi.stubGlobal('document', { baseURI: 'http://127.0.0.1/' });
  vi.stubGlobal('fetch', async (path: string) => new Response(readFileSync(`public/${path}`)));
  await resultsDesk.add([fileOf(fixedDrillJson(ID))]);
});
afterEach(() => vi.unstubAllGlobals());

type ResultOptions = { learner?: string; score?: number; drill?: Drill; attempt?: Partial<Attempt> };

const resultOf = ({ learner = 'Ada', score = 100, drill = DRILL, attempt }: ResultOptions = {}) =>
  writeResult({
    learner,
    savedAt: '2026-03-01T10:00:00.000Z',
    drill: { identity: drill.identity, title: drill.title },
    score,
    attempt: { ...SOLVED, ...attempt },
    scenario: attemptScenarioOf(drill, 0),
  });

const fileOf = (content: object, name = 'result.json') => new File([JSON.stringify(content)], name);
const rows = async () => (await resultsDesk.list()).rows;
const checkOf = async (given: ResultOptions) => {
  await resultsDesk.add([fileOf(resultOf(given))]);
  return (await rows())[0].check;
};

it('given the solution with one hint, when its result is added, then it is verified with 90 points', async () => {
  expect(await checkOf({ score: 90, attempt: { hints: 1 } })).toMatchObject({
    outcome: 'verified',
    played: { score: 90, passed: true, timeMs: SOLVED.finishedAt! - DRILL.takeoverMs },
  });
});

const action = (name: string, args: object, at = DRILL.takeoverMs) => ({ actions: [{ at, name, args }] });

it.each<[string, Partial<Attempt>, string]>([
  ['a score that was edited', { hints: 2 }, 'says 100 points, but playing the attempt again gives 80'],
  ['a heal in place of a repair', action('healEverything', {}), 'a repair takes time'],
  ['an injected fault', action('injectFault', {}), 'injects a fault'],
  ['a removed service', action('removeService', { service: 'Mail' }), 'changes the services'],
  ['fewer customers', action('changeCustomers', { count: 9 }), 'changes the number of customers'],
  ['an unknown action', action('constructor', {}), 'cannot send'],
  ['an action with a wrong field', action('resetVm', { vm: 7 }), 'cannot send'],
  ['an action before the takeover', action('resetVm', { vm: 'vm:1' }, 0), 'before the takeover'],
  ['a repair before the takeover', { repairs: [{ at: 0, repair: 'service' }] }, 'before the takeover'],
  [
    'a repair that is not offered',
    { repairs: [{ at: DRILL.takeoverMs, repair: 'magic' }] },
    'does not offer',
  ],
  ['a negative number of hints', { hints: -1 }, '-1 hints'],
  ['an answer that does not exist', { answers: [9] }, 'an answer'],
  ['a variant that does not exist', { variant: 9 }, 'hidden cause'],
  ['no end', { finishedAt: null }, 'not finished'],
])(
  'given a result with %s, when it is added, then it fails the check with the reason',
  async (_, attempt, reason) => {
    expect(await checkOf({ attempt })).toMatchObject({
      outcome: 'failed',
      reason: expect.stringContaining(reason),
    });
  },
);

it('given damaged files and a duplicate among results, when all are added, then each is named and the others are read', async () => {
  const good = resultOf();
  const intake = await resultsDesk.add([
    new File([JSON.stringify(good).slice(0, 80)], 'cut.json'),
    fileOf(good),
    fileOf({ ...good, attempt: null }, 'emptied.json'),
    fileOf({ ...good, format: 'failover-lab-result/3' }, 'newer.json'),
    fileOf({ ...good, savedAt: '2026-03-02T10:00:00.000Z' }, 'again.json'),
    fileOf(resultOf({ learner: 'Bob' })),
  ]);

  expect(intake).toMatchObject({
    added: 2,
    duplicates: ['again.json'],
    refused: [
      { name: 'cut.json' },
      { name: 'emptied.json', reason: expect.stringContaining('"attempt"') },
      { name: 'newer.json', reason: expect.stringContaining('newer version') },
    ],
  });
  expect((await rows()).map(({ result, sameAs }) => [result.learner, sameAs])).toEqual([
    ['Bob', ['Ada']],
    ['Ada', ['Bob']],
  ]);
});

it.each([
  ['an unknown drill', { title: 'Of another trainer' }, 'waiting'],
  ['another version of a drill', { task: 'An easier task.' }, 'failed'],
])(
  'given a result of %s, when the file of that drill follows, then the result is verified',
  async (_, changes, outcome) => {
    const file = { ...fixedDrillJson(ID), ...changes };
    expect(await checkOf({ drill: drillFrom(file) })).toMatchObject({
      outcome,
      reason: expect.stringContaining('file'),
    });

    await resultsDesk.add([fileOf(file)]);
    expect(await rows()).toMatchObject([{ check: { outcome: 'verified' } }]);
  },
);

it('given a night on call that this browser has never seen, when its result is added, then it is verified', async () => {
  const night = nightFile(DRILL.scenario, 7);
  const drill = drillFrom(night.ok && night.file);

  expect(await checkOf({ drill, attempt: solutionAttemptOf(drill, 0) })).toMatchObject({
    outcome: 'verified',
  });
});

it('given a drill whose score depends on evidence, when its result is added, then it is verified', async () => {
  const file = drillJson('site-a-is-silent');
  const drill = drillFrom(file);
  await resultsDesk.add([fileOf(file)]);

  expect(await checkOf({ drill, attempt: solutionAttemptOf(drill, 0) })).toMatchObject({
    outcome: 'verified',
  });
});

it('given a name that is a formula and an edited score, when the table is exported, then the name is text and the score is the true one', async () => {
  await checkOf({ learner: '=1+1', attempt: { hints: 3 } });
  const [, line] = textTableOf({
    label: '',
    rows: await rows(),
    columns: EXPORTED_COLUMNS,
    getRowId: ({ id }) => String(id),
  });

  expect(line.slice(0, 8)).toEqual(["'=1+1", DRILL.title, '70', '', '3', '0:02:00', '', 'Failed']);
});

it('given a browser that stores nothing, when a result is added, then it is listed as not stored until it is removed', async () => {
  vi.stubGlobal('indexedDB', undefined);
  await resultsDesk.add([fileOf(resultOf())]);
  const { rows: listed, grid, isStored } = await resultsDesk.list();
  await resultsDesk.remove(grid.learners);

  expect([listed.length, isStored, await rows()]).toEqual([1, false, []]);
});

it('given a result that was relabeled as one of a harder drill, when both are known, then it fails the check', async () => {
  expect(await checkOf({ drill: { ...DRILL, title: 'Two hosts left' } })).toMatchObject({
    outcome: 'failed',
    reason: expect.stringContaining(DRILL.title),
  });
});

it('given a guesser and an earlier file, when the table is exported, then it has their attempts and what each did', async () => {
  const guess = { at: DRILL.takeoverMs, repair: 'space' };
  const guessed = resultOf({ learner: 'Bob', attempt: { repairs: [guess], answers: [0, null], hints: 1 } });
  await resultsDesk.add([fileOf(resultOf()), fileOf({ ...guessed, attempts: 3 })]);
  const [, bob, ada] = textTableOf({
    label: '',
    rows: await rows(),
    columns: EXPORTED_COLUMNS,
    getRowId: ({ id }) => String(id),
  });

  expect(ada.slice(-3, -1)).toEqual(['not recorded', '']);
  expect(bob.slice(-3, -1)).toEqual(['3', 'The application on VM-SQL01 crashed.']);
  expect(bob.at(-1)!.split(' | ')).toEqual([
    '09:01:00 Requested: Delete old backup files from LUN-SQL01. This was not needed',
    '09:03:00 Finished',
    `Wrong answer to "${DRILL.questions[0].text}": ${DRILL.questions[0].answers[0].text}`,
    `No answer to "${DRILL.questions[1].text}"`,
    expect.stringMatching(/^Took hint 1: \w/),
  ]);
});

it('given a result, when it is opened in the console, then its own drill and variant are begun with its attempt', async () => {
  const begin = vi.fn<Exercises['begin']>(async () => ({ ok: true }));
  await openResult({ begin }, resultOf(), true);
  const unknown = await openResult({ begin }, resultOf({ drill: { ...DRILL, identity: 'gone' } }), true);

  expect(begin.mock.calls).toMatchObject([
    [
      {
        scenario: attemptScenarioOf(DRILL, 1),
        exercise: { drill: { identity: DRILL.identity }, attempt: SOLVED, learner: 'Ada' },
      },
      true,
    ],
  ]);
  expect(unknown).toMatchObject({ ok: false, message: expect.stringContaining('Add the file') });
});
