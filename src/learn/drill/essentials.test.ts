import { describe, expect, it } from 'vitest';
import type { Drill, DrillMove } from '../../simulation/domain/exercise/drill.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { playMoves } from './play.ts';
import { bundledDrill } from './testing/drills.ts';
import { drillVerdictOf } from './verdict.ts';

const verdictOn = (drill: Drill, moves: DrillMove[], answers = drill.variants[0].answers) =>
  drillVerdictOf(drill, playMoves(drill, 0, moves, answers));

it('given SQL Server cut to 1 GB and no answer, then the verdict names what was missed', () => {
  const [at, vm] = [7 * MINUTE, 'VM-SQL01'];
  const now = verdictOn(
    bundledDrill('sql-does-not-start'),
    [
      { at, do: 'configureMemory', vm, ramMB: 1_024 },
      { at, do: 'startVm', vm },
    ],
    [],
  );
  expect([now.score, now.passed]).toEqual([60, false]);
  expect(now.missed!.map(({ reason }) => reason)).toEqual([
    'Broken. VM-SQL01 has 1 GB of memory.',
    'VM-SQL01 has 1 GB of memory instead of 128 GB.',
    '1 question was not answered.',
  ]);
});

it('given both tasks done, then one wrong answer passes, and two fail', () => {
  const drill = bundledDrill('a-first-day-after-the-move');
  const { solution } = drill.variants[0];
  expect(
    [
      [0, 1],
      [0, 0],
    ].map((answers) => verdictOn(drill, solution, answers).score),
  ).toEqual([85, 60]);
});

describe('given a solved drill whose checks name only two machines', () => {
  const drill = bundledDrill('place-a-new-server');
  const [at, then] = [60 * MINUTE, 80 * MINUTE];
  const vm = drill.scenario.vms.find(({ name }) => name !== 'VM-SQL01')!.name;
  const after = (...moves: DrillMove[]) => verdictOn(drill, [...drill.variants[0].solution, ...moves]);

  it.each<[DrillMove, string]>([
    [{ at, do: 'saveVm', vm }, `${vm} was left unavailable.`],
    [{ at, do: 'removeHighAvailability', vm }, `${vm} is no longer highly available.`],
    [{ at, do: 'shutDownHost', host: 'HVNODE03' }, 'HVNODE03 was left down.'],
  ])('when %o follows, then it fails for that harm', (move, reason) => {
    expect(after(move).missed?.at(-1)?.reason).toBe(reason);
  });

  const stopsUntil = (end: number): DrillMove[][] => [
    [
      { at, do: 'shutDownVm', vm },
      { at: end, do: 'startVm', vm },
    ],
    [
      { at, do: 'saveVm', vm },
      { at: end, do: 'startVm', vm },
    ],
    [
      { at, do: 'pauseVm', vm },
      { at: end, do: 'resumeVm', vm },
    ],
    [
      { at, do: 'offlineGroup', group: vm },
      { at: end, do: 'onlineGroup', group: vm },
    ],
  ];

  it.each(stopsUntil(at + 2 * MINUTE))(
    'when %o is taken back soon, then the interruption fails the drill',
    (...moves) => {
      expect(after(...moves).missed?.at(-1)?.reason).toContain(
        `${vm} was healthy, and you interrupted it for `,
      );
    },
  );

  it.each<[string, DrillMove[]]>([
    [
      'VM-SQL02 is set not to start automatically.',
      [{ at, do: 'configureGroup', group: 'VM-SQL02', priority: 'none' }],
    ],
    [
      'HVNODE03 was left without a vote.',
      [{ at, do: 'changeQuorum', cluster: 'HVCLUSTER01', model: 'NCM', nodesWithoutVote: ['HVNODE03'] }],
    ],
    ['HVNODE03 was left paused.', [{ at, do: 'evacuateNode', host: 'HVNODE03' }]],
    [
      'HVCLUSTER01 was left without a witness.',
      [{ at, do: 'changeQuorum', cluster: 'HVCLUSTER01', model: 'NM' }],
    ],
    [
      'VM-SQL02 has no other possible owner, so it cannot fail over.',
      [{ at, do: 'configureResource', resource: 'VM-SQL02', possibleOwners: ['HVNODE01'] }],
    ],
    [`${vm} was turned off or reset while it was available.`, [{ at, do: 'resetVm', vm }]],
    [
      `${vm} was turned off or reset while it was available.`,
      [
        { at, do: 'turnOffVm', vm },
        { at: then, do: 'startVm', vm },
      ],
    ],
  ])('when all is running but "%s", then it fails for that harm', (reason, moves) => {
    const { passed, missed } = after(...moves);
    expect([passed, missed?.at(-1)?.reason]).toEqual([false, expect.stringContaining(reason)]);
  });

  it('when a node is paused and resumed, then nothing is lost', () => {
    const host = 'HVNODE03';
    expect(after({ at, do: 'pauseNode', host }, { at: then, do: 'resumeNode', host }).score).toBe(100);
  });

  it('when a machine is shut down and started, then that is a needless restart, unless the learner created it', () => {
    const scores = [vm, 'VM-SQL02'].map(
      (one) =>
        after({ at, do: 'shutDownVm', vm: one }, { at: at + 2 * MINUTE, do: 'startVm', vm: one }).score,
    );
    expect(scores).toEqual([60, 100]);
  });

  it('when a role that is Online is brought Online, then the step is not listed as refused', () => {
    expect(after({ at, do: 'onlineGroup', group: vm }).steps.at(-1)).not.toHaveProperty('outcome');
  });
});

it.each([
  ['empty-a-host', 'shutDownHost', 'HVNODE02', 6],
  ['the-electrician', 'shutDownHost', 'HVNODE01', 20],
  ['before-the-weekend', 'evacuateNode', 'HVNODE01', 60],
  ['a-first-day-after-the-move', 'evacuateNode', 'HVNODE01', 20],
] as const)(
  'given %s, when %s takes out %s, which the task gives up, then it passes',
  (id, action, host, minute) => {
    const drill = bundledDrill(id);
    const moves: DrillMove[] = [...drill.variants[0].solution, { at: minute * MINUTE, do: action, host }];
    expect(verdictOn(drill, moves).passed).toBe(true);
  },
);

it('given a test machine that the task gives up, when it gets no automatic start, then it passes', () => {
  const drill = bundledDrill('before-the-weekend');
  const move: DrillMove = { at: 60 * MINUTE, do: 'configureGroup', group: 'VM-LOAD01', priority: 'none' };
  expect(verdictOn(drill, [...drill.variants[0].solution, move]).passed).toBe(true);
});
