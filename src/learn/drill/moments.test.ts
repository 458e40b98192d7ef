/** What a debrief says about the moments of an attempt follows from playing it again. */
import { describe, expect, it } from 'vitest';
import { attemptDowntimeText, type Attempt } from '../../simulation/domain/exercise/attempt.ts';
import type { Drill, DrillMove } from '../../simulation/domain/exercise/drill.ts';
import { repairObjectsIn, requestFor } from '../../simulation/domain/exercise/repairs.ts';
import { MINUTE, SECOND, type SimMs } from '../../simulation/domain/units.ts';
import { checkedCounter } from '../../testing/checked-cases.ts';
import { eachNth, sampleSize } from '../../testing/sample-size.ts';
import { createJudge } from './judge.ts';
import { momentsOf } from './moments.ts';
import { playMoves, drillRunOf } from './play.ts';
import { reviewOf } from './review.ts';
import { carelessAttempt, DRILLS_AND_NIGHTS } from './testing/careless.ts';
import { bundledDrill } from './testing/drills.ts';
import { drillVerdictOf } from './verdict.ts';

/** Plays what a retry keeps of an attempt, followed by other moves. */
const retried = (drill: Drill, attempt: Attempt, from: SimMs, moves: DrillMove[]) => {
  const kept = <T extends { at: SimMs }>(steps: T[] = []) => steps.filter(({ at }) => at < from);
  const input = {
    actions: [...kept(attempt.actions), ...moves.filter((move) => 'do' in move)],
    repairs: [...kept(attempt.repairs), ...moves.filter((move) => 'repair' in move)],
    evidence: [...kept(attempt.evidence), ...moves.filter((move) => 'evidence' in move)],
  };
  const run = drillRunOf(drill, attempt.variant);
  run.catchUp(input, drill.scenario.untilMs);
  return drillVerdictOf(drill, {
    run,
    attempt: { ...attempt, ...input, actions: [...run.taken], finishedAt: null },
  });
};

const DRILLS = eachNth(2, DRILLS_AND_NIGHTS);
const TURNS = Array.from({ length: sampleSize(1, 10) }, (_, turn) => turn);
const countFailed = checkedCounter('failed attempts', { tests: DRILLS.length * TURNS.length, min: 11 });

describe.each(DRILLS)('given careless attempts at $id', ({ open }) => {
  it.each(TURNS)(
    'when attempt %i fails, then a retry starts before the fatal step and can pass, and no pass was promised',
    (turn) => {
      const drill = open();
      const played = carelessAttempt(drill, turn);
      const { attempt } = played;
      const { passed } = drillVerdictOf(drill, played);
      const { live, outlook } = createJudge(drill);
      const times = [...attempt.actions, ...attempt.repairs, { at: drill.scenario.untilMs }].map(
        ({ at }) => at,
      );
      let lostAt = Infinity;
      for (const at of times.toSorted((a, b) => a - b)) {
        const isBroken = live(attempt, at).checks.some(
          ({ essential, state }) => essential && (state === 'broken' || state === 'reduced'),
        );
        const { lost, possible } = outlook(attempt, at);
        if (lost !== null) lostAt = Math.min(lostAt, at);
        expect([lost !== null, possible === null]).toEqual(Array(2).fill(isBroken || lostAt <= at));
      }

      const { all, fatal, retry } = momentsOf(drill, played);
      expect(fatal === undefined).toBe(passed);
      expect(passed && lostAt < Infinity).toBe(false);
      countFailed(Number(!passed));
      if (passed) return;
      const first = Math.min(lostAt, ...all.map(({ at }) => at));
      expect(retry!.at).toBeLessThan(Math.max(first, drill.takeoverMs + 1));
      const moves = retry!.moves.map(({ input, at }) => ({ ...input, at }) as DrillMove);
      expect(moves.filter(({ at }) => at < retry!.at)).toEqual([]);
      expect(retried(drill, attempt, retry!.at, moves).passed).toBe(true);
    },
  );
});

const reviewed = (
  drill: Drill,
  variant: number,
  moves: DrillMove[],
  answers = drill.variants[variant].answers,
) => reviewOf(drill, playMoves(drill, variant, moves, answers));

it('given a limit of one repair, when all are requested, then the second fails the drill, and a retry starts before the first', () => {
  const drill = bundledDrill('everything-is-green');
  const moves = drill.repairs
    .flatMap(({ id, of }) =>
      of ? repairObjectsIn(drill.scenario, of).map((name) => requestFor(id, name)) : id,
    )
    .map((repair, index) => ({ at: drill.takeoverMs + (index + 1) * 10 * SECOND, repair }));
  for (const variant of drill.variants.keys()) {
    const { verdict, review } = reviewed(drill, variant, moves);
    expect(verdict.costliest).toMatchObject({ at: moves[1].at, failed: true });
    expect(review.retryAt).toBeLessThan(review.flags[0].at);
    expect(review.own.parts[0].kind).toBe('slow');
  }
});

describe('given a database whose guest hangs', () => {
  const drill = bundledDrill('sql-is-unreachable');
  const [vm, start] = ['VM-SQL01', drill.takeoverMs];

  it('when a useless repair precedes a late reset, then the repair leads, and the reset failed the drill', () => {
    const { verdict, review } = reviewed(drill, 0, [
      { at: start + 20 * SECOND, evidence: 'ping', of: vm },
      { at: start + 90 * SECOND, repair: `application:${vm}` },
      { at: start + 280 * SECOND, do: 'resetVm', vm },
    ]);
    expect(review).toMatchObject({
      lead: { text: 'You requested a repair that was not needed.' },
      flags: [
        { at: start + 90 * SECOND, note: 'Not needed: −20 points' },
        { text: 'Reset virtual machine: VM-SQL01, too late', note: 'This failed the drill.' },
      ],
      retryAt: start + 89 * SECOND,
      limit: { at: start + 5 * MINUTE },
      own: {
        parts: [
          { from: start, label: 'VM-SQL01 down' },
          { to: start + verdict.downtimeMs, kind: 'starting' },
        ],
      },
    });
    expect([verdict.score, ...review.lost.map(({ points }) => points)]).toEqual([60, 20, 1, 19]);
  });

  it('when useless repairs cost more points than are left, then their row says so', () => {
    const moves = Array.from({ length: 6 }, (_, i) => ({
      at: start + i * MINUTE,
      repair: `application:${vm}`,
    }));
    const { verdict, review } = reviewed(drill, 0, [...moves, ...drill.variants[0].solution]);
    expect(verdict.score).toBe(0);
    expect(review.lost[0].text).toBe('6 useless repairs (120 points, but the score stops at 0)');
  });

  it('when only an answer is wrong, then it leads, and without it the success does', () => {
    const { solution, answers } = drill.variants[0];
    const wrong = reviewed(drill, 0, solution, answers.with(1, +!answers[1])).review;
    expect(wrong).toMatchObject({ lead: { kind: 'answer', row: 1 }, flags: [], retryAt: null });
    expect(reviewed(drill, 0, solution).review).toMatchObject({ lead: { kind: 'result' }, lost: [] });
  });

  it('when no question is answered, then the debrief has the right answers', () => {
    const { rows } = reviewed(drill, 0, [], []).verdict;
    for (const [index, { answers }] of drill.questions.entries())
      expect(rows[index].reason).toContain(
        `The right answer: ${answers[drill.variants[0].answers[index]].text}`,
      );
  });
});

it('given a limit that is checked at 22:59, when memory is lost hours before, then that is not presented as the time of the loss', () => {
  const drill = bundledDrill('four-minutes-too-long');
  const { rows } = reviewed(drill, 0, [
    { at: drill.takeoverMs, do: 'configureHeartbeat', cluster: 'HVCLUSTER01', resiliencyPeriodSeconds: 0 },
  ]).verdict;
  expect(rows.map(({ reason }) => reason)).toContain('Broken. Memory was lost 2 times (by 22:59:00).');
});

it('given two machines that are down together, then the lane gives the length of its bar, not their sum', () => {
  const drill = bundledDrill('bring-a-host-back');
  const resets = ['VM-WEB01', 'VM-WEB02'].map((vm): DrillMove => ({
    at: drill.takeoverMs,
    do: 'resetVm',
    vm,
  }));
  const { verdict, review } = reviewed(drill, 0, resets);
  const length = review.own.parts.at(-1)!.to - drill.takeoverMs;
  expect(verdict.downtimeMs).toBeGreaterThan(length);
  expect(review.own.total).toBe(`${attemptDowntimeText(length)} down`);
});

it('given a limit that was kept by doing nothing, then the debrief says why it earned no points', () => {
  expect(reviewed(bundledDrill('bring-a-host-back'), 0, []).review.lost).toContainEqual({
    text: 'Points for limits withheld, because a goal was missed',
    points: 31,
  });
});
