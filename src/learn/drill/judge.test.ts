import { describe, expect, it } from 'vitest';
import { newAttempt, type Attempt } from '../../simulation/domain/exercise/attempt.ts';
import type { Drill, DrillMove } from '../../simulation/domain/exercise/drill.ts';
import { MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { changed } from '../../simulation/scenario/testing/small-file.ts';
import { explainedVerdict } from './costliest.ts';
import { attemptOf, createJudge, judge, solutionAttemptOf } from './judge.ts';
import { bundledDrill, fixedDrill, drillFrom, drillJson, fixedDrillJson } from './testing/drills.ts';

const emptyAHost = fixedDrill('empty-a-host');
const unreachable = fixedDrill('sql-is-unreachable');
const SERVICE_STOPPED = 1;

const verdictOn = (drill: Drill, moves: DrillMove[], variant = 0) =>
  judge(drill, attemptOf(drill, variant, moves, drill.variants[variant].answers));
const costliestOn = (drill: Drill, moves: DrillMove[], variant = 0) =>
  judge(drill, attemptOf(drill, variant, moves, []), explainedVerdict).costliest;
const pointsOf = (drill: Drill, moves: DrillMove[], variant = 0) =>
  verdictOn(drill, moves, variant).rows.map(({ points }) => points);

describe('given a host that is to be emptied', () => {
  const evacuate: DrillMove = { at: 30 * SECOND, do: 'evacuateNode', host: 'HVNODE02' };

  it('when the node is only paused, then 20 of 50 points of the goals are reached, and the limits count 40 %', () => {
    expect(pointsOf(emptyAHost, [{ ...evacuate, do: 'pauseNode' }])).toEqual([20, 0, 10, 6, 4]);
  });

  it('when the node is paused and only some machines are moved, then the feedback names those that stayed', () => {
    const here = ['VM-DC02', 'VM-SQL01', 'VM-WEB02', 'VM-LGY01'];
    const targets = ['HVNODE03', 'HVNODE04', 'HVNODE01'];
    const moves = targets.map((to, i): DrillMove => ({
      at: (1 + 2 * i) * MINUTE,
      do: 'quickMigrate',
      vm: here[i],
      to,
    }));
    for (const moved of [0, 1, 3]) {
      const [{ title, feedback }] = verdictOn(emptyAHost, [
        { ...evacuate, do: 'pauseNode' },
        ...moves.slice(0, moved),
      ]).mistakes;
      expect([title, here.filter((name) => feedback.includes(name))]).toEqual([
        'The node was paused, but not emptied',
        here.slice(moved),
      ]);
    }
  });

  it('when it is evacuated and then shut down, then that way scores 100 too, without feedback', () => {
    const moves: DrillMove[] = [evacuate, { ...evacuate, at: 4 * MINUTE, do: 'shutDownHost' }];
    expect(verdictOn(emptyAHost, moves)).toMatchObject({ score: 100, mistakes: [] });
  });

  it('when nine actions meet a limit of 6..12, then half of its points remain, and refused actions are not counted', () => {
    const again = Array.from({ length: 8 }, (_, i): DrillMove => ({
      at: 4 * MINUTE + i * SECOND,
      do: i % 2 === 0 ? 'resumeNode' : 'pauseNode',
      host: 'HVNODE02',
    }));
    const refused: DrillMove = { at: 5 * MINUTE, do: 'startHost', host: 'HVNODE01' };
    expect(verdictOn(emptyAHost, [evacuate, ...again, refused]).rows[4]).toMatchObject({
      points: 5,
      reason: 'Exceeded. 9 actions.',
    });
  });

  it('when it is shut down instead, then that action is the moment that cost most, and can be tried again', () => {
    const moves: DrillMove[] = [{ at: MINUTE, do: 'shutDownHost', host: 'HVNODE02' }];
    const verdict = verdictOn(emptyAHost, moves);
    expect(costliestOn(emptyAHost, moves)).toMatchObject({
      at: MINUTE,
      retryAt: MINUTE - SECOND,
      costMs: verdict.downtimeMs - verdict.parMs,
      text: expect.stringContaining('At 08:01:00, you chose "Shut down host: HVNODE02".'),
    });
    expect(verdict.mistakes[0].feedback).toMatch(/VM-SQL01 was unavailable for 1 min \d+ s\./);
  });

  it('when the evacuation runs, then the live checks follow it, and a hint lowers the score', () => {
    const { live } = createJudge(emptyAHost);
    const attempt = solutionAttemptOf(emptyAHost, 0);
    expect(live(attempt, 0)).toMatchObject({
      score: 100,
      checks: { 1: { state: 'open', progress: '4 virtual machines run on HVNODE02' } },
    });
    expect(live({ ...attempt, hints: 1 }, 5 * MINUTE)).toMatchObject({
      score: 90,
      checks: { 1: { state: 'met' }, 2: { state: 'met', progress: 'Longest so far: 52 s, VM-SQL01' } },
    });
  });

  it('when a virtual machine stays saved, then the live score loses the limit bit by bit, and for good', () => {
    const { live } = createJudge(emptyAHost);
    const attempt = attemptOf(emptyAHost, 0, [{ at: 0, do: 'saveVm', vm: 'VM-WEB01' }], []);
    const seen = [60, 84, 120].map((seconds) => live(attempt, seconds * SECOND));
    expect(seen.map(({ score, checks }) => [score, checks[2].state])).toEqual([
      [100, 'met'],
      [90, 'reduced'],
      [75, 'broken'],
    ]);
  });
});

describe('given a service that stopped two minutes before the takeover', () => {
  const request = (repair: string, at = 4 * MINUTE): DrillMove => ({ at, repair });

  it('when its repair of 1 min is requested after 1 min, then these 2 min and the 20 s of its start count', () => {
    expect(verdictOn(unreachable, [request('service')], SERVICE_STOPPED).downtimeMs).toBe(
      2 * MINUTE + 20 * SECOND,
    );
  });

  it('when other repairs are requested too, then each is a step, and the verdict says which one helped', () => {
    const moves = ['space', 'ports', 'virtual-network', 'service'].map((id) => request(id));
    const { repairs, score } = verdictOn(unreachable, moves, SERVICE_STOPPED);
    expect(repairs.map(({ outcome }) => outcome)).toEqual(['useless', 'useless', 'useless', 'helped']);
    // Each repair without a fault is useless, even if it does not end in time.
    expect(score).toBe(99 - 3 * 20);
  });

  it('when the answers are wrong, then only the verdict shows it', () => {
    const attempt = { ...solutionAttemptOf(unreachable, SERVICE_STOPPED), answers: [0, null] };
    expect(createJudge(unreachable).live(attempt, 10 * MINUTE).score).toBe(100);
    // 30 points for the goal and 30 for the limits, and none for the questions.
    expect(judge(unreachable, attempt).score).toBe(60);
  });

  it('when an edited attempt heals the fault, acts early or late, or names unknown things, then none of it counts', () => {
    const edited: Attempt = {
      ...newAttempt(SERVICE_STOPPED),
      actions: ['healEverything', 'constructor'].map((name) => ({ at: 4 * MINUTE, name, args: {} })),
      repairs: [
        { at: MINUTE, repair: 'service' },
        { at: 4 * MINUTE, repair: 'magic' },
        { at: 6 * MINUTE, repair: 'service' },
      ],
      finishedAt: 5 * MINUTE,
    };
    expect(judge(unreachable, edited)).toMatchObject({ score: 0, repairs: [] });
  });

  it('when the checks are read at the takeover, then they are the same for a stopped service and a guest that hangs', () => {
    const { live } = createJudge(unreachable);
    expect(live(newAttempt(SERVICE_STOPPED), 0)).toEqual(live(newAttempt(0), 0));
  });
});

describe('given an attempt with actions and repairs', () => {
  const LUN_FULL = 3;
  const whole = solutionAttemptOf(unreachable, LUN_FULL);
  const upTo = (now: number): Attempt => ({
    ...whole,
    actions: whole.actions.filter(({ at }) => at <= now),
    repairs: whole.repairs.filter(({ at }) => at <= now),
  });

  it('when it grows, goes back and is replaced, then one judge always agrees with a new one', () => {
    const { live } = createJudge(unreachable);
    const moments: [Attempt, number][] = [
      ...[200, 300, 300, 360, 389, 390, 600, 320].map((s): [Attempt, number] => [
        upTo(s * SECOND),
        s * SECOND,
      ]),
      [newAttempt(LUN_FULL), 11 * MINUTE],
      [whole, 12 * MINUTE],
    ];
    for (const [attempt, now] of moments)
      expect(live(attempt, now)).toEqual(createJudge(unreachable).live(attempt, now));
  });
});

describe('given a check on the values of an action', () => {
  const conditions = [{ used: 'quickMigrate', with: { vm: 'VM-SQL01', to: 'HVNODE03' } }];
  const drill = drillFrom(changed(fixedDrillJson('empty-a-host'), ['checks[0].conditions', conditions]));
  const { vms, hosts } = createEngine(drill.scenario).world;
  const idOf = (table: typeof vms | typeof hosts, name: string) =>
    Object.values(table).find((it) => it.name === name).id;

  it.each([
    ['HVNODE03', 20],
    ['HVNODE04', 0],
  ])('when the learner migrates to %s by ids, then it gives %i points', (to, points) => {
    const args = { vm: idOf(vms, 'VM-SQL01'), to: idOf(hosts, to) };
    const attempt = { ...newAttempt(0), actions: [{ at: MINUTE, name: 'quickMigrate', args }] };
    expect(judge(drill, attempt).rows[0].points).toBe(points);
  });
});

it('given memory that was lost before the takeover, when nothing more is lost, then the limit is kept', () => {
  const drill = bundledDrill('two-hosts-left');
  expect(createJudge(drill).live(newAttempt(0), drill.takeoverMs).checks[3].state).toBe('met');
});

it('given an outage from before the takeover, when the solution comes late or never, then the costliest moment is the delay', () => {
  const { variants } = unreachable;
  const late = variants[0].solution.map((move) => ({ ...move, at: move.at + 3 * MINUTE }));
  const [slow, idle] = [late, []].map((moves) => costliestOn(unreachable, moves)!);
  expect(slow).toMatchObject({ at: late[0].at, retryAt: variants[0].solution[0].at - SECOND });
  expect(slow.costMs).toBe(3 * MINUTE);
  expect(slow.text).toMatch(
    /^At 09:06:00, you chose "Reset virtual machine: VM-SQL01" too late\. You broke the limit/,
  );
  expect(idle.text).toMatch(/^At 09:01:00, you left out "Reset virtual machine: VM-SQL01"\. This failed/);
});

it('given a fault after the takeover, when another precaution than that of the solution fails, then the costliest moment names the one that helps, and not the fault', () => {
  const drill = bundledDrill('two-interruptions');
  const { text } = costliestOn(drill, [
    { at: drill.takeoverMs, do: 'liveMigrate', vm: 'VM-SQL01', to: 'HVNODE02' },
  ])!;
  expect(text).toMatch(/left out "Drain roles: HVNODE01"/);
  expect(text).not.toContain('stop error');
});

it.each([
  ['site-a-is-silent', 'DNS was forgotten', /"Fail over site: Site A" with other values.*update DNS: no/],
  [
    'build-a-cluster',
    'The cluster had no vote to spare',
    /"Create cluster: HVCLUSTER01" with other values.*Node Majority/,
  ],
])(
  'given %s, when the mistake "%s" is made a minute later, then the costliest moment names it, and not the delay',
  (id, title, says) => {
    // An alternative could still undo the mistake later, and would be named instead.
    const drill = drillFrom(changed(drillJson(id), ['variants[0].alternatives', undefined]));
    const { moves, variant } = drill.mistakes.find((one) => one.title === title)!.example!;
    const later = moves.map((move) => ({ ...move, at: move.at + MINUTE }));
    expect(costliestOn(drill, later, variant)!.text).toMatch(says);
  },
);

it('given machines that are shut down where the solution saves them, when the wrong host is kept, then the costliest moment is the host', () => {
  const drill = bundledDrill('two-hosts-left');
  const moves = drill.mistakes[0].example!.moves.map((move): DrillMove =>
    'do' in move && move.do === 'saveVm' ? { ...move, do: 'shutDownVm' } : move,
  );
  expect(costliestOn(drill, moves)!.text).toMatch(/you chose "[^"]*HVNODE03"\. This failed the drill/);
});

it('given more downtime than the solution has, when every check allows it, then no moment has cost anything', () => {
  const [step] = unreachable.variants[0].solution;
  const moves = [{ ...step, at: step.at + 5 * SECOND }];
  const { score, downtimeMs, parMs } = verdictOn(unreachable, moves);
  expect([score, downtimeMs - parMs, costliestOn(unreachable, moves)]).toEqual([100, 5 * SECOND, null]);
});

it('given actions with values, a refused one and a repair, then the verdict lists them chronologically', () => {
  const { steps } = verdictOn(
    unreachable,
    [
      { at: 6 * MINUTE, do: 'startHost', host: 'HVNODE01' },
      { at: 5 * MINUTE, repair: 'space' },
      { at: 4 * MINUTE, do: 'quickMigrate', vm: 'VM-SQL01', to: 'HVNODE03' },
    ],
    SERVICE_STOPPED,
  );
  expect(steps).toEqual([
    {
      at: 4 * MINUTE,
      kind: 'action',
      text: 'Quick migrate virtual machine: VM-SQL01',
      details: 'to HVNODE03',
    },
    {
      at: 5 * MINUTE,
      kind: 'repair',
      text: unreachable.repairs.find(({ id }) => id === 'space')!.text,
      outcome: 'useless',
    },
    { at: 6 * MINUTE, kind: 'action', text: 'Start host: HVNODE01', outcome: 'refused' },
  ]);
});
