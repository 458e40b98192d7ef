/** The words of a verdict say what happened. */
import { describe, expect, it } from 'vitest';
import type { DrillMove } from '../../simulation/domain/exercise/drill.ts';
import { DRILLS } from '../model/drills.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { questionParts, dangerousAnswers } from './answers.ts';
import { newAttempt } from '../../simulation/domain/exercise/attempt.ts';
import { playMoves } from './play.ts';
import { bundledDrill } from './testing/drills.ts';
import { drillVerdictOf } from './verdict.ts';

const verdictOn = (id: string, moves: object[]) => {
  const drill = bundledDrill(id);
  return drillVerdictOf(drill, playMoves(drill, 0, moves as DrillMove[], drill.variants[0].answers));
};

describe('given two machines that were failed over', () => {
  const both = (minute: number, action: string, fields = {}) =>
    ['VM-FS01', 'VM-APP01'].map((vm) => ({ at: minute * MINUTE, do: action, vm, ...fields }));
  const after = (...moves: object[]) =>
    verdictOn('fail-over-and-back', [...both(191, 'failOverVm', { point: 0, start: true }), ...moves]);

  it.each([
    ['the failovers are canceled', 10, [...both(255, 'shutDownVm'), ...both(258, 'cancelFailover')]],
    ['the replicas are turned off', 10, both(255, 'turnOffVm')],
    ['the former primaries are turned off', 10, both(255, 'turnOffReplica')],
    ['these are started again', 0, [...both(255, 'turnOffReplica'), ...both(260, 'startReplica')]],
    ['nothing is done', 0, []],
  ])('when %s, then the goal of one copy has %i points', (_, points, moves) => {
    expect(after(...moves).rows.find(({ text }) => text.includes('both sites'))!.points).toBe(points);
  });

  it('when they go home step by step, then only the first failover is called unplanned', () => {
    const { steps } = after(
      ...both(255, 'turnOffReplica'),
      ...both(256, 'markAsReplica'),
      ...both(257, 'reverseVmReplication', { start: true }),
      ...both(315, 'shutDownVm'),
      ...both(320, 'prepareFailover'),
      ...both(330, 'failOverVm', { point: 0, start: false }),
    );
    expect(steps.map(({ text }) => text).filter((text) => text.endsWith('failover: VM-FS01'))).toEqual([
      'Unplanned failover: VM-FS01',
      'Prepare planned failover: VM-FS01',
      'Planned failover: VM-FS01',
    ]);
  });
});

it.each([
  [true, 'VM-SQL02 is not running, so its role is not Online'],
  [false, 'VM-SQL02 is not highly available'],
])(
  'given a new server that is off (highly available: %s), then the goals say so',
  (highlyAvailable, role) => {
    const [solved] = bundledDrill('place-a-new-server').variants[0].solution;
    const { rows } = verdictOn('place-a-new-server', [{ ...solved, highlyAvailable, start: false }]);
    expect(rows.slice(0, 3).map(({ reason }) => reason)).toEqual(
      ['VM-SQL02 is not running', 'VM-SQL02 is not running', role].map((text) => `Not reached. ${text}.`),
    );
  },
);

it('given the active node of a guest cluster that is turned off, then the verdict names the application', () => {
  const { applications } = verdictOn('the-active-node', [{ at: MINUTE, do: 'turnOffVm', vm: 'VM-SQL01' }]);
  expect(applications).toMatchObject([{ name: 'SQLCLUSTER01' }]);
});

it('given any answer in any drill, then its feedback is given exactly once', () => {
  const wrong = DRILLS.map(({ id }) => bundledDrill(id)).flatMap((drill) =>
    drill.questions.flatMap(({ answers }, question) =>
      answers.filter(({ feedback }, answer) => {
        const attempt = { ...newAttempt(0), answers: drill.variants[0].answers.with(question, answer) };
        const texts = [
          questionParts(drill, attempt)[question].reason,
          ...dangerousAnswers(drill, attempt).map((one) => one.feedback),
        ];
        return feedback !== '' && texts.join(' ').split(feedback).length !== 2;
      }),
    ),
  );
  expect(wrong).toEqual([]);
});
