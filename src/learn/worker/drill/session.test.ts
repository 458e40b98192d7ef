import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { solutionAttemptOf } from '../../drill/judge.ts';
import { fixedDrill } from '../../drill/testing/drills.ts';
import { twoNodes } from '../../../simulation/worker/testing/two-nodes.ts';
import { openExamRoom, shownIn } from './testing/exam-room.ts';

const unreachable = fixedDrill('sql-is-unreachable');
const emptyAHost = fixedDrill('empty-a-host');
const HVNODE02 = { host: 'host:2' } as const;
const POWER_LOSS = { fault: { kind: 'nodePowerLoss', ...HVNODE02 } } as const;
const refused = (next: string) => ({ error: 'exercise-refused', next: expect.stringContaining(next) });

const started = async (drill = unreachable, turn = 0) => {
  const room = await openExamRoom(drill, turn);
  await room.start();
  return room;
};

it.each(['Finish', 'the end of its time'])(
  'given an attempt that ends by %s, then its score is not taken for that of an earlier version',
  async (end) => {
    const room = await started();
    await (end === 'Finish' ? room.panel({ kind: 'finish' }) : room.advance(unreachable.scenario.untilMs));
    await room.reload();
    const { phase, earlier } = await room.shown();
    expect({ phase, earlier }).toEqual({ phase: 'debrief', earlier: undefined });
  },
);

describe('given a drill at its briefing', () => {
  it('then its history has been played, and neither time nor actions are possible before Start', async () => {
    const room = await openExamRoom(unreachable);
    await room.wait(5_000);
    expect(await room.shown()).toMatchObject({ phase: 'briefing', hints: [], debrief: null, score: 100 });
    expect(room.now()).toBe(unreachable.takeoverMs);
    expect(await room.window().transport({ kind: 'play' })).toMatchObject(refused('Take the ticket'));
    expect(await room.window().order('pauseNode', HVNODE02)).toMatchObject(refused('Take the ticket'));
    await room.panel({ kind: 'start' });
    await room.wait(1_100);
    expect(room.now()).toBeGreaterThan(unreachable.takeoverMs + 900);
  });

  it('when it is started again, then it has the next variant, and its answers are in another order', async () => {
    const room = await openExamRoom(unreachable);
    const [before] = (await room.shown()).questions;
    await room.window().startAgain();
    const [after] = (await room.shown()).questions;
    expect(after.answers).not.toEqual(before.answers);
    expect(after.answers).toEqual(expect.arrayContaining(before.answers));
    await room.start();
    await room.panel({ kind: 'finish' });
    expect((await room.shown()).debrief?.verdict.cause).toBe(unreachable.variants[1].name);
  });
});

describe('given a drill that is running', () => {
  it('when faults, Undo, a branch or a plan are asked for, then each is refused, but the past can be looked at', async () => {
    const room = await started(emptyAHost);
    await room.window().order('pauseNode', HVNODE02);
    await room.advance(MINUTE);
    expect(await room.window().order('injectFault', POWER_LOSS)).toMatchObject(refused('repair'));
    expect(await room.window().order('healEverything', {})).toMatchObject(refused('repair'));
    expect(await room.window().order('changeCustomers', { count: 9 })).toMatchObject({
      message: 'The number of customers cannot be changed during a drill.',
    });
    expect(await room.timeline('undo', {})).toMatchObject(refused('Start again'));
    expect(await room.timeline('fork', { name: 'B', asOf: 0 })).toMatchObject(refused('Start again'));
    expect(await room.timeline('carryOutPlan', { mayRiskData: true })).toMatchObject({ ok: false });
    await room.timeline('look', { asOf: SECOND });
    await expect.poll(room.now).toBe(SECOND);
    expect((await room.shown()).phase).toBe('running');
    await room.panel({ kind: 'finish' });
    expect((await room.shown()).debrief?.attempt.actions.map(({ name }) => name)).toEqual(['pauseNode']);
  });

  it('when all repairs are requested, then each ends after its time, and only that of the cause helps', async () => {
    const variant = unreachable.variants.findIndex(({ solution }) =>
      solution.some((move) => 'repair' in move),
    );
    const [{ repair: needed }] = solutionAttemptOf(unreachable, variant).repairs;
    const room = await started(unreachable, variant);
    for (const { id } of unreachable.repairs) await room.panel({ kind: 'repair', repair: id });
    expect(await room.panel({ kind: 'repair', repair: needed })).toMatchObject(refused('Wait'));
    const outcomes = async () => (await room.shown()).repairs.filter(({ outcome }) => outcome === 'helped');
    await room.advance(unreachable.repairs.find(({ id }) => id === needed)!.takes - 1);
    expect(await outcomes()).toEqual([]);
    await room.reload();
    await room.advance(1);
    expect(await outcomes()).toMatchObject([{ id: needed }]);
  });

  it('when the learner looks for the fault, then no frame and no mark shows it before Finish', async () => {
    const room = await started();
    const faults = () =>
      room
        .window()
        .frames()
        .findLast(({ full }) => full)!.changed.faults ?? [];
    const previous = () => room.timeline('look', { asOf: 'previous' });
    expect([faults(), await room.window().query('diagnosis', {})]).toMatchObject([[], { error: 'hidden' }]);
    await previous();
    await expect.poll(room.now).toBe(0);
    await room.panel({ kind: 'finish' });
    await room.wait();
    expect(faults()).toHaveLength(1);
    await previous();
    await expect.poll(room.now).toBe(unreachable.variants[0].hidden[0].at);
  });

  it('when a hint is asked for twice, then it costs 10 points once, and a second window shows it', async () => {
    const room = await started();
    await room.panel({ kind: 'hint', hint: 0 });
    await room.panel({ kind: 'hint', hint: 0 });
    const second = room.lab().window();
    expect(await room.shown()).toMatchObject({ score: 90, hints: [unreachable.hints[0]], hintsLeft: 2 });
    expect(shownIn(second)).toEqual(await room.shown());
  });

  it.each([
    [{ kind: 'hint', hint: 2 }, 'hint'],
    [{ kind: 'answer', question: 9, answer: 0 }, 'question'],
    [{ kind: 'answer', question: 0, answer: 9 }, 'answer'],
    [{ kind: 'repair', repair: 'other' }, 'repair'],
    [{ kind: 'solution' }, undefined],
    [{ kind: 'retry', at: 0 }, undefined],
  ] as const)('when %o is asked for, then it is refused and nothing changes', async (order, field) => {
    const room = await started();
    const before = await room.shown();
    expect(await room.panel(order)).toMatchObject({ error: 'exercise-refused', field });
    expect(await room.shown()).toEqual(before);
  });

  it('when the time is up, then the clock stops there, and the debrief accepts no actions', async () => {
    const room = await started();
    await room.window().transport({ kind: 'speed', speed: 'max' });
    await room.window().transport({ kind: 'play' });
    await room.wait(1_000);
    const end = unreachable.scenario.untilMs;
    expect(await room.shown()).toMatchObject({ phase: 'debrief', debrief: { attempt: { finishedAt: end } } });
    expect(await room.window().hash()).toMatchObject({ at: end, transport: { mode: 'paused' } });
    expect(await room.window().order('pauseNode', HVNODE02)).toMatchObject(refused('Start again'));
  });

  it('when the browser crashes between storing the attempt and the journal, then the action is still taken', async () => {
    const room = await started(emptyAHost);
    await room.advance(MINUTE);
    await room.window().order('pauseNode', HVNODE02);
    const before = await room.shown();
    room.lab().disk.edit((disk) => Object.assign(disk, { entries: [], checkpoints: [], mark: null }));
    await room.reload();
    expect(await room.shown()).toEqual(before);
    expect(room.lab().disk.stored().entries).toMatchObject([{ entry: { name: 'pauseNode', at: MINUTE } }]);
  });

  it('when another datacenter is opened, then the drill is gone, and faults can be injected', async () => {
    const room = await started();
    await room.window().open(twoNodes);
    expect(await room.shown()).toBeNull();
    expect(await room.window().order('injectFault', POWER_LOSS)).toMatchObject({ ok: true });
  });
});

describe('given an attempt that cost downtime', () => {
  const finished = async () => {
    const room = await started(emptyAHost);
    await room.window().order('pauseNode', HVNODE02);
    await room.advance(MINUTE);
    await room.window().order('shutDownHost', HVNODE02);
    await room.window().order('turnOffVm', { vm: 'vm:1' });
    await room.panel({ kind: 'finish' });
    return { room, debrief: (await room.shown()).debrief! };
  };

  it('when it is tried again from the costliest moment, then earlier actions stay, and it is marked', async () => {
    const { room, debrief } = await finished();
    await room.panel({ kind: 'retry', at: debrief.verdict.costliest!.retryAt });
    await room.reload();
    expect([room.now(), await room.shown()]).toMatchObject([
      MINUTE - SECOND,
      { phase: 'running', isRetry: true },
    ]);
    await room.window().order('evacuateNode', HVNODE02);
    await room.panel({ kind: 'finish' });
    const { isRetry, debrief: second } = await room.shown();
    expect(second?.attempt.actions.map(({ name }) => name)).toEqual(['pauseNode', 'evacuateNode']);
    expect([debrief.verdict.passed, second?.verdict.score, isRetry]).toEqual([false, 100, true]);
  });

  it('when the solution is played, then the console shows it, the score stays, and the attempt can be seen again', async () => {
    const { room, debrief } = await finished();
    const own = await room.window().hash();
    await room.panel({ kind: 'solution' });
    await room.panel({ kind: 'skip' });
    expect(await room.window().hash()).toMatchObject({
      at: solutionAttemptOf(emptyAHost, 0).actions[0].at,
      transport: { mode: 'playing' },
    });
    await room.wait(2_000);
    await room.reload();
    await room.panel({ kind: 'finish' });
    const shown = await room.shown();
    expect(shown).toMatchObject({ phase: 'solution', score: 100, debrief });
    expect(shown.checks.filter(({ state }) => state !== 'met')).toEqual([]);
    expect((await room.window().hash()).commands).toEqual(solutionAttemptOf(emptyAHost, 0).actions);
    await room.panel({ kind: 'review' });
    expect((await room.window().hash()).hash).toBe(own.hash);
  });
});

it('given a right and a wrong answer, when the drill is tried again, then only the wrong one is open again', async () => {
  const room = await started();
  const [first, second] = unreachable.variants[0].answers;
  await room.panel({ kind: 'answer', question: 0, answer: first });
  await room.panel({ kind: 'answer', question: 1, answer: +!second });
  await room.panel({ kind: 'finish' });
  await room.panel({ kind: 'retry', at: unreachable.takeoverMs });
  expect((await room.shown()).questions.map(({ chosen }) => chosen)).toEqual([first, null]);
});
