import { expect, it } from 'vitest';
import type { DrillMove } from '../../simulation/domain/exercise/drill.ts';
import { DRILLS } from '../model/drills.ts';
import { exceededBy } from '../../simulation/domain/exercise/drill-forecast.ts';
import { repairObjectsIn, requestFor } from '../../simulation/domain/exercise/repairs.ts';
import { MINUTE, SECOND, type SimMs } from '../../simulation/domain/units.ts';
import { eachNth } from '../../testing/sample-size.ts';
import { attemptOf, createJudge, solutionAttemptOf } from './judge.ts';
import { bundledDrill } from './testing/drills.ts';

const forecastAfter = (id: string, variant: number, moves: DrillMove[], ms: SimMs) => {
  const drill = bundledDrill(id);
  const later = moves.map((move) => ({ ...move, at: move.at + drill.takeoverMs }));
  return createJudge(drill).outlook(attemptOf(drill, variant, later, []), drill.takeoverMs + ms);
};

it('given a limit of one repair, then the first request uses it up, and the second loses the attempt', () => {
  const { repairs, scenario } = bundledDrill('everything-is-green');
  const requests = repairs.map(({ id, of }) => ({
    at: 0,
    repair: of ? requestFor(id, repairObjectsIn(scenario, of)[0]) : id,
  }));
  const [none, one, two] = [0, 1, 2].map((count) =>
    forecastAfter('everything-is-green', 0, requests.slice(0, count), SECOND),
  );
  expect([none, one].map((it) => exceededBy(it, 'healFault') !== undefined)).toEqual([false, true]);
  expect(exceededBy(one, 'startVm')).toBeUndefined();
  expect(one).toMatchObject({ lost: null, possible: 100 });
  expect(two).toMatchObject({ lost: expect.stringContaining('only one repair'), possible: null });
});

it.each([
  ['nothing', [], null],
  ['a reset without a ping', [{ at: 0, do: 'resetVm', vm: 'VM-SQL01' }], 'before a ping'],
  [
    'a reset after a ping',
    [
      { at: 0, evidence: 'ping', of: 'VM-SQL01' },
      { at: 20 * SECOND, do: 'resetVm', vm: 'VM-SQL01' },
    ],
    null,
  ],
] as [string, DrillMove[], string | null][])(
  'given variants that look alike and %s, then they have the same forecast',
  (_, moves, lost) => {
    const [first, second] = [0, 1].map((it) => forecastAfter('sql-is-unreachable', it, moves, 30 * SECOND));
    expect(first).toEqual(second);
    expect(first.lost ?? 'not lost').toContain(lost ?? 'not lost');
    expect(first.bars.filter(Boolean)).toEqual([{ usedMs: 30 * SECOND, limitMs: 5 * MINUTE }]);
  },
);

it.each(eachNth(7, DRILLS))('given the solutions of $id, then they are never lost', ({ id }) => {
  const drill = bundledDrill(id);
  for (const variant of drill.variants.keys()) {
    const attempt = solutionAttemptOf(drill, variant);
    const { outlook } = createJudge(drill);
    for (const { at } of [...attempt.actions, { at: drill.scenario.untilMs }])
      expect(outlook(attempt, at).lost).toBeNull();
  }
});
