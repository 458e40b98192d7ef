/** Guessing costs points: useless repairs, needless restarts, and answers that contradict each other. */
import { describe, expect, it } from 'vitest';
import { DRILL_FORMAT, type Drill, type DrillMove } from '../../simulation/domain/exercise/drill.ts';
import { DRILLS } from '../model/drills.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { playMoves } from './play.ts';
import { bundledDrill, drillJson } from './testing/drills.ts';
import { drillVerdictOf } from './verdict.ts';

const verdictOn = (
  drill: Drill,
  variant: number,
  moves: DrillMove[],
  answers = drill.variants[variant].answers,
) => drillVerdictOf(drill, playMoves(drill, variant, moves, answers));

const restart = (host: string, minute: number): DrillMove => ({
  at: minute * MINUTE,
  do: 'restartHost',
  host,
});

it('given the right answers and all three repairs, then two of them cost 40 points and fail', () => {
  const all = [1, 2, 3].map((n) => ({ at: 31 * MINUTE, repair: `power-${n}` }));
  expect(verdictOn(bundledDrill('bring-a-host-back'), 0, all)).toMatchObject({ score: 60, passed: false });
});

describe('given a guest that hangs, and is reset', () => {
  const ping: DrillMove = { at: 3 * MINUTE, evidence: 'ping', of: 'VM-SQL01' };
  const reset: DrillMove = { at: 4 * MINUTE, do: 'resetVm', vm: 'VM-SQL01' };

  it('when a healthy host is restarted, too, then that step costs 20 points', () => {
    const now = verdictOn(bundledDrill('sql-is-unreachable'), 0, [ping, reset, restart('HVNODE03', 7)]);
    expect(now.score).toBe(80);
    expect(now.rows.at(-1)).toMatchObject({ text: '1 needless restart', points: -20 });
    expect(now.steps.map(({ outcome }) => outcome)).toEqual([undefined, undefined, 'useless']);
  });
});

it('given a host with a fault, or one that the task names, then its restart is free', () => {
  const faulty = verdictOn(bundledDrill('sql-is-unreachable'), 3, [restart('HVNODE02', 4)]);
  const patching = bundledDrill('restart-two-hosts');
  const asked = verdictOn(patching, 0, [restart('HVNODE03', 20), restart('HVNODE01', 35)]);
  expect([...faulty.steps, ...asked.steps].map(({ outcome }) => outcome)).toEqual([
    undefined,
    undefined,
    'useless',
  ]);
});

it('given any bundled drill, then it has the present format', () => {
  expect(DRILLS.map(({ id }) => drillJson(id))).toMatchObject(DRILLS.map(() => ({ format: DRILL_FORMAT })));
});

it.each(['the-other-room-is-silent', 'site-a-is-silent'])(
  'given %s and a dead site, when the answers are "it runs" and "force quorum", then that fails',
  (id) => {
    const { solution, news } = bundledDrill(id).variants[0];
    const now = verdictOn(bundledDrill(id), 0, solution, [1, 0]);
    expect([now.score, now.rows[1].points]).toEqual([40, 0]);
    expect(now.mistakes).toMatchObject([{ title: expect.stringContaining('Force quorum'), dangerous: true }]);
    expect(now.cause).toContain(news);
  },
);

it('given a perfect attempt, when the drill pulls a cable afterward, then the verdict names that as a later fault', () => {
  const drill = bundledDrill('the-file-server-froze');
  expect(verdictOn(drill, 0, drill.variants[0].solution).remaining).toEqual([
    'The drill added a fault at 09:21:00, after you took over: HVNODE02 lost a storage path.',
  ]);
});
