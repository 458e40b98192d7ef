import { describe, expect, it } from 'vitest';
import type { Drill, DrillMove } from '../../simulation/domain/exercise/drill.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { changed, type Change } from '../../simulation/scenario/testing/small-file.ts';
import { attemptOf, createJudge, judge } from './judge.ts';
import { proveDrill } from './prove.ts';
import { readDrill } from './read.ts';
import type { DrillFile } from './schema.ts';
import { bundledDrill, drillFrom, fixedDrillJson } from './testing/drills.ts';

const ROOM = 'the-other-room-is-silent';
const [POWER, LINK] = [0, 1];

const fileOf = (id: Parameters<typeof fixedDrillJson>[0], ...changes: Change[]) =>
  changed(fixedDrillJson(id), ...changes);
const drillWith = (...file: Parameters<typeof fileOf>) => drillFrom(fileOf(...file));
const verdictOn = (
  drill: Drill,
  variant: number,
  moves: DrillMove[],
  answers = drill.variants[variant].answers,
) => judge(drill, attemptOf(drill, variant, moves, answers));

describe('given a room that is silent', () => {
  const forcing = 'questions[1].answers[0]';
  const repair: DrillMove = { at: 4 * MINUTE, repair: 'connection' };

  it('when the answer would cause a split brain, then the drill is failed, and the verdict says why', () => {
    const drill = drillWith(ROOM, [`${forcing}.dangerous`, [LINK]]);
    const { score, passed, mistakes, rows } = verdictOn(drill, LINK, [repair], [1, 0]);
    expect([score, passed, rows.at(-1)]).toMatchObject([40, false, { kind: 'danger', points: -45 }]);
    expect(mistakes).toEqual([
      {
        title: 'You answered "Force quorum on one node"',
        feedback: expect.stringContaining('only if'),
        dangerous: true,
      },
    ]);
    expect(verdictOn(drill, POWER, drill.variants[POWER].solution).score).toBe(100);
  });

  it('when a dangerous mistake breaks no check, then it fails all the same, but only after Finish', () => {
    const drill = drillWith(
      ROOM,
      ['mistakes[0].dangerous', true],
      ['mistakes[0].conditions', [{ used: 'healFault' }]],
    );
    const attempt = attemptOf(drill, LINK, [repair], [1, 1]);
    expect(judge(drill, attempt)).toMatchObject({ score: 40, mistakes: [{ dangerous: true }] });
    expect(createJudge(drill).live(attempt, 30 * MINUTE).score).toBe(100);
  });

  it('when a repair was useless, then it costs 20 points as soon as it ends', () => {
    const drill = drillWith(ROOM);
    const moves = [...drill.variants[POWER].solution, repair];
    const attempt = attemptOf(drill, POWER, moves, [0, 0]);
    const live = [13, 14].map((minutes) => createJudge(drill).live(attempt, minutes * MINUTE).score);
    expect([live, judge(drill, attempt).score]).toEqual([[100, 80], 80]);
  });

  it('when hidden faults last to the end, then the verdict names them, and no fault that was repaired', () => {
    const drill = drillWith(ROOM);
    expect(verdictOn(drill, POWER, drill.variants[POWER].solution).remaining).toEqual(
      [1, 2, 3].map((n) => `HVNODE0${n} lost power.`),
    );
    expect(verdictOn(drill, LINK, [repair]).remaining).toBeUndefined();
  });

  it.each<[Change[], string, string]>([
    [[[`${forcing}.dangerous`, true]], `${forcing}.dangerous`, 'right answer in variant 0'],
    [[[`${forcing}.dangerous`, [2]]], `${forcing}.dangerous`, 'does not exist'],
    [[[`${forcing}.dangerous`, 'yes']], `${forcing}.dangerous`, 'list of variants'],
    [
      [
        [`${forcing}.dangerous`, [1]],
        [`${forcing}.feedback`, ''],
      ],
      `${forcing}.feedback`,
      'why',
    ],
    [
      [['variants[0].alternatives', [{ solution: [{ at: '5m', repair: 'magic' }] }]]],
      'variants[0].alternatives[0].solution[0].repair',
      'no repair',
    ],
  ])('when its file has %j, then one problem names the field and the reason', (changes, field, says) => {
    const read = readDrill(fileOf(ROOM, ...changes));
    const problems = read.ok ? [] : read.problems.map((one) => [one.field, `${one.reason} ${one.next}`]);
    expect(problems).toEqual([[field, expect.stringContaining(says)]]);
  });

  it.each<[Change[], string]>([
    [
      [['variants[0].alternatives', [{ solution: [{ at: '4m', do: 'forceQuorum', host: 'HVNODE04' }] }]]],
      'The alternative scores 65.',
    ],
    [
      [
        ['mistakes[0].dangerous', true],
        ['mistakes[0].example', undefined],
      ],
      'The dangerous mistake has no example.',
    ],
    [
      [
        ['questions', []],
        ['variants[0].answers', []],
        ['variants[1].answers', []],
        ['checks[0].points', 60],
      ],
      'Requesting each repair in turn scores 100',
    ],
  ])('when its file has %j, then the proof fails', (changes, says) => {
    expect(proveDrill(drillWith(ROOM, ...changes)).untrue.map(({ reason }) => reason)).toContainEqual(
      expect.stringContaining(says),
    );
  });
});

it('given feedback that names machines, when one is reset and one saved, then it names which lost its memory and which was left down', () => {
  const drill = drillWith('empty-a-host', [
    'mistakes',
    [{ title: 'Off', feedback: '{lost by}; {unavailable}', conditions: [{ used: 'resetVm' }] }],
  ]);
  const { mistakes } = verdictOn(drill, 0, [
    { at: MINUTE, do: 'resetVm', vm: 'VM-WEB02' },
    { at: MINUTE, do: 'saveVm', vm: 'VM-SQL01' },
  ]);
  expect(mistakes[0].feedback).toBe('VM-WEB02; VM-SQL01');
});

it('given the right answer and no work, then limits count by the goals alone', () => {
  const { score, rows } = verdictOn(bundledDrill('patch-four-servers'), 0, []);
  expect([score, rows.at(-1)!.reason]).toEqual([20, expect.stringMatching(/you reached the goals: 0\s?%/)]);
});

it('given a machine that the solution leaves off, then the downtime and the par leave it out', () => {
  const drill = bundledDrill('patch-night');
  const { stillDown, parStillDown, parMs } = verdictOn(drill, 0, drill.variants[0].solution);
  expect([stillDown, parStillDown, parMs < MINUTE]).toEqual([undefined, undefined, true]);
});

it('given actions with amounts and a move that fails, then the steps have units, and the move is marked', () => {
  const { steps } = verdictOn(bundledDrill('sql-is-unreachable'), 0, [
    { at: 4 * MINUTE, do: 'extendLun', lun: 'CSV1', sizeMB: 2_097_152 },
    { at: 5 * MINUTE, do: 'liveMigrate', vm: 'VM-EX01', to: 'HVNODE01' },
    { at: 5 * MINUTE + 1, do: 'stopClusterService', host: 'HVNODE01' },
  ]);
  expect(steps.map(({ details, outcome }) => [details, outcome])).toEqual([
    ['size 2 TB', undefined],
    ['to HVNODE01', 'failed'],
    [undefined, undefined],
  ]);
});

it('given a check on several hosts, when all of them meet it, then its reason singles none out', () => {
  const { rows } = verdictOn(bundledDrill('bring-a-host-back'), 0, [{ at: 31 * MINUTE, repair: 'power-2' }]);
  const patched = verdictOn(bundledDrill('patch-four-servers'), 0, []).rows.at(-1)!;
  expect([rows[2].reason, patched.reason]).toEqual(['Reached.', expect.not.stringContaining('HVNODE01')]);
});

it('given the right repair in second place, when a learner tries each in turn, then they stop after it, and the proof fails', () => {
  const { repairs, variants } = fixedDrillJson('sql-is-unreachable') as DrillFile;
  const right = repairs!.filter(({ id }) => id === 'service');
  const others = repairs!.filter(({ id }) => id !== 'service');
  const drill = drillWith(
    'sql-is-unreachable',
    ['repairs', others.toSpliced(1, 0, ...right)],
    ['variants', [{ ...variants[1], answers: [] }]],
    ['mistakes', []],
    ['questions', []],
    ['checks', [{ kind: 'goal', points: 100, text: 'Up', conditions: [{ all: true, unavailable: 0 }] }]],
  );
  expect(proveDrill(drill).untrue.map(({ reason }) => reason)).toContain(
    'Requesting each repair in turn scores 80, and 70 points pass.',
  );
});
