import { expect, it } from 'vitest';
import { newAttempt } from '../../simulation/domain/exercise/attempt.ts';
import { DRILLS } from '../model/drills.ts';
import { IS_THOROUGH } from '../../testing/sample-size.ts';
import { attemptOf, judge } from '../drill/judge.ts';
import { proveDrill } from '../drill/prove.ts';
import { drillFrom, drillJson } from '../drill/testing/drills.ts';
import { checkResults } from './check-results.ts';
import { neutralDrill, neutralResult } from './neutral-drill.ts';
import { writeResult } from './result-file.ts';

it.each(IS_THOROUGH ? DRILLS : DRILLS.filter(({ id }) => id === 'site-a-is-silent'))(
  'given the drill $id with neutral names, then no host or virtual machine is named, and all its claims still hold',
  ({ id }) => {
    const { hosts, vms } = drillFrom(drillJson(id)).scenario;
    const { file } = neutralDrill(drillJson(id));
    const text = JSON.stringify(file);
    expect([...hosts, ...vms].map(({ name }) => name).filter((name) => text.includes(name))).toEqual([]);
    expect(proveDrill(drillFrom(file)).untrue).toEqual([]);
  },
);

it('given a learner who passes with a useless repair, then the mistakes of the result name it', async () => {
  const file = drillJson('sql-is-unreachable');
  const drill = drillFrom(file);
  const { identity, title, scenario, takeoverMs, variants } = drill;
  const moves = [{ at: takeoverMs, repair: 'space:CSV1' }, ...variants[0].solution];
  const attempt = attemptOf(drill, 0, moves, variants[0].answers);
  const savedAt = '2026-01-01T00:00:00Z';
  const result = writeResult({
    learner: 'Kim',
    savedAt,
    drill: { identity, title },
    score: 80,
    attempt,
    scenario,
  });
  expect(checkResults([result], [file])).toMatchObject([
    {
      outcome: 'verified',
      played: { mistakes: [expect.stringMatching(/^Not needed: /), '1 useless repair'] },
    },
  ]);
});

it('given a trainer who has only the drill with real names, then a result with neutral ones is verified', async () => {
  const plain = drillJson(DRILLS[0].id) as { datacenter: object };
  const file = { ...plain, datacenter: { ...plain.datacenter, assumptions: [] } };
  const drill = drillFrom(file);
  const { identity, title, scenario, takeoverMs } = drill;
  const attempt = { ...newAttempt(0), answers: drill.questions.map(() => 0), finishedAt: takeoverMs };
  const { score } = judge(drill, attempt);
  const savedAt = '2026-01-01T00:00:00Z';
  const real = writeResult({ learner: 'Kim', savedAt, drill: { identity, title }, score, attempt, scenario });
  const { result } = neutralResult(real, file);

  expect(result.drill.identity).toBe(drillFrom(neutralDrill(file).file).identity);
  expect(checkResults([result, real], [file])).toMatchObject([
    { outcome: 'verified' },
    { outcome: 'verified' },
  ]);
});
