/** A class without a server: the agenda, the files that learners hand in, and the trainer's grid. */
import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { SavedAttempt } from '../../model/agenda.ts';
import { AGENDA_FORMAT } from '../../../simulation/domain/exercise/formats.ts';
import type { Attempt } from '../../../simulation/domain/exercise/attempt.ts';
import { summaryOf } from '../../model/class-grid.ts';
import type { Drill } from '../../../simulation/domain/exercise/drill.ts';
import { DRILLS } from '../../model/drills.ts';
import { SCORING, type LessonState } from '../../model/result.ts';
import { gridColumns } from '../../views/trainer/result-columns.ts';
import { judge, solutionAttemptOf } from '../../drill/judge.ts';
import { bundledDrill, drillFrom, fixedDrill, fixedDrillJson } from '../../drill/testing/drills.ts';
import { readAgenda } from '../../trainer/agenda-file.ts';
import { writeHandIn, type HandInWork } from '../../trainer/hand-in.ts';
import { scormPackage } from '../../scorm/package.ts';
import { withContent } from '../../../lib/one-file/template.ts';
import { writeShared, type SharedContent } from '../../../simulation/replay/files/shared-file.ts';
import { textTableOf } from '../../../console/ui/grid/grid-table.ts';
import { createProfile } from '../../../console/datacenters/testing/browser.ts';
import { TEMPLATE } from '../../../app/sharing/testing/pages.ts';
import { resultsDesk } from '../trainer/results-desk.ts';

const SQL = fixedDrill('sql-is-unreachable');
const SOLVED = solutionAttemptOf(SQL, 1);

beforeEach(async () => {
  createProfile();
  vi.stubGlobal('document', { baseURI: 'http://127.0.0.1/' });
  vi.stubGlobal('fetch', async (path: string) => new Response(readFileSync(`public/${path}`)));
  await resultsDesk.add([new File([JSON.stringify(fixedDrillJson('sql-is-unreachable'))], 'drill')]);
});
afterEach(() => vi.unstubAllGlobals());

const kept = (drill: Drill, attempt: Attempt, score = judge(drill, attempt).score): SavedAttempt => ({
  item: drill.identity,
  drill: { identity: drill.identity, title: drill.title },
  score,
  scoring: SCORING,
  attempt,
});

const drillItem = ({ title }: Drill, ...attempts: SavedAttempt[]) => ({
  kind: 'drill' as const,
  title,
  attempts,
});
const lessonItem = (title: string, done?: LessonState) => ({
  kind: 'lesson' as const,
  title,
  attempts: [],
  ...(done && { done }),
});

const textOf = (learner: string, ...items: HandInWork['items']) =>
  JSON.stringify(writeHandIn({ learner, savedAt: '2026-03-01T10:00:00.000Z', items }).file);
const handIn = (learner: string, ...items: HandInWork['items']) =>
  new File([textOf(learner, ...items)], learner);

const shownGrid = async () => {
  const { learners, columns } = (await resultsDesk.list()).grid;
  return textTableOf({
    label: '',
    rows: learners,
    columns: gridColumns(columns),
    getRowId: ({ key }) => key,
  });
};

it.each([
  [{ format: 'failover-lab-agenda/3' }, 'format', 'newer version'],
  [{ items: [] }, 'items', 'missing or invalid'],
  [{ items: ['why-quorum', { format: 'failover-lab-drill/1' }] }, 'items[1]', ''],
])(
  'given an agenda with %j, when it is read, then it is refused with its field',
  (changes, field, reason) => {
    expect(readAgenda({ format: AGENDA_FORMAT, title: '', items: ['why-quorum'], ...changes })).toMatchObject(
      {
        problems: [{ field, reason: expect.stringContaining(reason) }],
      },
    );
  },
);

it('given a learner who hands in three times, when the files are added in any order, then one row has the best of them', async () => {
  const hinted = { ...kept(SQL, { ...SOLVED, hints: 2 }), attempts: 1 };
  const solved = { ...kept(SQL, SOLVED), attempts: 2 };
  const late = [lessonItem('The witness', 'completed'), drillItem(SQL, hinted, solved)];
  const intake = await resultsDesk.add([
    handIn('Ada Byron', ...late),
    handIn('ada  byron', lessonItem('The witness', 'watched'), drillItem(SQL, hinted)),
    handIn('ADA BYRON', ...late),
    handIn('Bob', lessonItem('The witness'), drillItem(SQL)),
  ]);

  expect(intake).toMatchObject({ added: 3, duplicates: ['ADA BYRON'] });
  expect(await shownGrid()).toEqual([
    ['Learner', 'Lesson: The witness', `Drill: ${SQL.title}`, `First score: ${SQL.title}`],
    ['Ada Byron', 'Completed', '100', '80'],
    ['Bob', '', '', ''],
  ]);
  const { rows, grid } = await resultsDesk.list();
  expect(rows.map(({ sameAs }) => sameAs)).toEqual([[], []]);
  await resultsDesk.remove(grid.learners.slice(0, 1));
  expect((await shownGrid()).map(([name]) => name)).toEqual(['Learner', 'Bob']);
});

it('given namesakes, one of whom hands in twice, then each has a row with a code, and copied steps are noticed', async () => {
  const fileOf = (learnerId: string, attempt: Attempt) => {
    const items = [drillItem(SQL, kept(SQL, attempt))];
    const { file } = writeHandIn({
      learner: 'Kim Lee',
      learnerId,
      savedAt: '2026-03-01T10:00:00.000Z',
      items,
    });
    return new File([JSON.stringify(file)], 'Kim Lee');
  };
  const hinted = { ...SOLVED, hints: 2 };
  await resultsDesk.add([fileOf('aaaa1', hinted), fileOf('bbbb2', hinted), fileOf('aaaa1', SOLVED)]);

  expect((await shownGrid()).slice(1).map((row) => row.slice(0, 2))).toEqual([
    ['Kim Lee (aaaa)', '100'],
    ['Kim Lee (bbbb)', '80'],
  ]);
  const { rows, grid } = await resultsDesk.list();
  expect(rows.find(({ name }) => name === 'Kim Lee (bbbb)')!.sameAs).toEqual(['Kim Lee (aaaa)']);
  await resultsDesk.remove(grid.learners.slice(0, 1));
  expect((await shownGrid()).slice(1)).toEqual([['Kim Lee', '80', '80']]);
});

it('given mistakes that learners repeat, when they are counted, then each learner counts once and an edited score not at all', async () => {
  const answers = SOLVED.answers.with(0, 0);
  const wrong = (hints: number) => kept(SQL, { ...SOLVED, answers, hints });
  const guess = { ...SOLVED, repairs: [{ at: SQL.takeoverMs, repair: 'space' }] };
  await resultsDesk.add([
    handIn('Ada', drillItem(SQL, wrong(0), kept(SQL, SOLVED))),
    handIn('Bob', drillItem(SQL, wrong(4), wrong(3))),
    handIn('Cleo', drillItem(SQL, kept(SQL, { ...guess, hints: 1 }), kept(SQL, guess))),
    handIn('Dan', drillItem(SQL, kept(SQL, guess, 100))),
    handIn('Eve', drillItem(SQL, kept(SQL, guess, 99))),
  ]);

  expect(summaryOf((await resultsDesk.list()).grid.learners, SQL.title)).toMatchObject({
    tried: 3,
    commonest: {
      mistake: expect.stringContaining(`Wrong answer to "${SQL.questions[0].text}"`),
      learners: 2,
    },
  });
  expect((await shownGrid()).at(-1)).toEqual(['Eve', 'Check failed', '']);
});

it('given names and titles that are formulas, when the grid is saved as CSV, then no cell begins as one', async () => {
  await resultsDesk.add([handIn('=1+1', lessonItem('@SUM(A1)', 'watched'))]);

  expect(await shownGrid()).toEqual([
    ['Learner', 'Lesson: @SUM(A1)'],
    ["'=1+1", 'Watched'],
  ]);
});

const pageOf = async (kind: SharedContent['kind'], file: object) =>
  withContent(TEMPLATE, await writeShared({ kind, title: '', file: new Blob([JSON.stringify(file)]) }));

it.each([
  ['story', () => pageOf('story', {}), 'has a story'],
  ['page', async () => TEMPLATE, 'no agenda or drill'],
  ['package', async () => scormPackage('', TEMPLATE), 'add index.html'],
])(
  'given the file of a %s, when it is added to Results, then the reason says what it is',
  async (name, content, reason) => {
    const { refused } = await resultsDesk.add([new File([await content()], name)]);
    expect(refused).toEqual([{ name, reason: expect.stringContaining(reason) }]);
  },
);

it.each([
  ['JSON', async (agenda: object) => JSON.stringify(agenda)],
  ['HTML', (agenda: object) => pageOf('agenda', agenda)],
])(
  "given results of a trainer's own drill, when the %s file of the agenda follows, then they are verified",
  async (_, write) => {
    const file = { ...fixedDrillJson('sql-is-unreachable'), title: 'Of a colleague' };
    const own = drillFrom(file);
    await resultsDesk.add([handIn('Ada', drillItem(own, kept(own, SOLVED)))]);
    expect((await shownGrid())[1]).toEqual(['Ada', 'Drill missing', '']);

    const agenda = { format: AGENDA_FORMAT, title: '', items: ['why-quorum', file] };
    await resultsDesk.add([new File([await write(agenda)], 'agenda')]);
    expect((await shownGrid())[1]).toEqual(['Ada', '100', '100']);
  },
);

it('given thirty learners with ten drills each and two damaged files, when they are added, then progress is reported and all others are verified', async () => {
  const items = DRILLS.slice(0, 10)
    .map(({ id }) => bundledDrill(id))
    .map((drill) => drillItem(drill, kept(drill, solutionAttemptOf(drill, 0), 100)));
  const names = Array.from({ length: 30 }, (_, place) => `Learner ${place + 1}`);
  const whole = textOf('Damaged', ...items);
  const files = names
    .map((name) => handIn(name, ...items))
    .toSpliced(
      4,
      0,
      new File([whole.slice(0, -40)], 'cut'),
      new File([whole.replace('"hints"', '"x"')], 'edited'),
    );
  const shares: number[] = [];
  const intake = await resultsDesk.add(files, ({ done, total }) => shares.push(done / total));

  expect(intake).toMatchObject({
    added: 30,
    refused: [
      { name: 'cut' },
      { name: 'edited', reason: expect.stringContaining('results[0].attempt.hints') },
    ],
  });
  expect(shares).toEqual([0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9]);
  expect((await shownGrid()).slice(1)).toEqual(
    names.map((name) => [name, ...items.flatMap(() => ['100', '100'])]),
  );
});
