import { describe, expect, it } from 'vitest';
import { newDrillSession } from '../../../learn/model/drill-session.ts';
import { HOUR, MINUTE, SECOND } from '../../domain/units.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { TimelineMessage } from '../../protocol/messages.ts';
import type { Answer } from '../../protocol/queries.ts';
import { reproductionOf } from '../../protocol/saved.ts';
import type { TimelineArgs, TimelineRequestName } from '../../protocol/timeline.ts';
import { fixedDrill } from '../../../learn/drill/testing/drills.ts';
import { shownIn } from '../../../learn/worker/drill/testing/exam-room.ts';
import type { EngineParts } from '../environment.ts';
import { BUG, falseWhen, throwsAt, throwsIn } from '../testing/bugs.ts';
import type { FakeWindow } from '../testing/fake-window.ts';
import { settled } from '../testing/hand-clock.ts';
import { createLab, createRunningLab } from '../testing/lab.ts';
import { parts as real } from '../testing/parts.ts';
import { twoNodes } from '../testing/two-nodes.ts';

const SQL01 = { vm: 'vm:1' } as const;
const STOPPED = { ok: false, error: 'crashed' };
const isPaused = ({ vms }: World) => vms[SQL01.vm].phase.kind === 'paused';

const timeline = <N extends TimelineRequestName>(window: FakeWindow, name: N, args: TimelineArgs<N>) =>
  window.ask((call) => ({ type: 'timeline', call, name, args }) as TimelineMessage);

type Lab = Awaited<ReturnType<typeof createLab>>;

/** Lets real time pass until the window has heard of the error. */
const crashIn = async ({ clock }: Lab, window: FakeWindow) => {
  const turn = () => {
    clock.turn(500);
    return window.last('crashed');
  };
  await expect.poll(turn, { interval: 1 }).toBeDefined();
  return window.last('crashed')!;
};

/** The last word about the state of the simulation is a welcome without an error after it. */
const isLive = ({ got }: FakeWindow) =>
  got.findLast(({ type }) => type === 'welcome' || type === 'crashed')?.type === 'welcome';

const reloaded = async ({ disk }: Lab, parts: Partial<EngineParts>) => {
  const lab = await createLab({ disk, parts });
  const console = lab.window();
  await expect.poll(() => console.frames().length, { interval: 1 }).toBeGreaterThan(0);
  return { ...lab, console };
};

/** A paused lab in which the user paused SQL01 after two seconds. */
const afterOneAction = async (parts: Partial<EngineParts> = {}) => {
  const lab = await createRunningLab({ parts });
  await lab.console.transport({ kind: 'advance', ms: 2 * SECOND });
  await lab.console.order('pauseVm', SQL01);
  return lab;
};

const hashWithoutBugAt = async (at: number) => {
  const { console } = await afterOneAction();
  await console.transport({ kind: 'advance', ms: at - 2 * SECOND });
  return (await console.hash()).hash;
};

const lateFalse = falseWhen(({ now }) => now >= MINUTE);
const noDiagnosis: Partial<EngineParts> = {
  createDiagnoser: () => (world, changed) => {
    if (world.now >= MINUTE) throw new Error(BUG);
    return real.createDiagnoser()(world, changed);
  },
};

describe.each([
  ['a rule that throws while the clock runs', throwsAt(MINUTE), { kind: 'play' }],
  ['a rule that throws in a jump', throwsAt(MINUTE), { kind: 'advance', ms: HOUR }],
  ['a false invariant while the clock runs', lateFalse, { kind: 'play' }],
  ['a false invariant that a jump passes', lateFalse, { kind: 'advance', ms: HOUR }],
  ['a diagnosis that throws', noDiagnosis, { kind: 'advance', ms: HOUR }],
] as const)('given %s', (_, parts, order) => {
  const stopped = async () => {
    const lab = await afterOneAction(parts);
    await lab.console.transport({ kind: 'speed', speed: 100 });
    await lab.console.transport(order);
    return { ...lab, crash: await crashIn(lab, lab.console) };
  };

  it('then all windows show the last second before it, and neither time nor an action changes that', async () => {
    const { console, clock, window, crash } = await stopped();
    expect(crash).toMatchObject({ message: BUG, before: { lost: 0, canUndo: true } });
    const { at } = crash.before!;
    expect(at).toBeGreaterThanOrEqual(MINUTE - SECOND);
    expect(at).toBeLessThan(MINUTE);
    expect(await console.transport({ kind: 'play' })).toMatchObject(STOPPED);
    expect(await console.order('resumeVm', SQL01)).toMatchObject(STOPPED);
    expect(await timeline(console, 'carryOutPlan', { mayRiskData: false })).toMatchObject(STOPPED);
    const second = window();
    clock.turn(5_000);
    for (const one of [console, second]) {
      expect(one.frames().at(-1)).toMatchObject({ at, transport: { mode: 'paused' } });
      expect(isLive(one)).toBe(false);
    }
    expect((await second.hash()).hash).toBe(await hashWithoutBugAt(at));
  });

  it('then a reload and a saved file open that state, paused and without a loss', async () => {
    const lab = await stopped();
    const { hash, at } = await lab.console.hash();
    const { value } = (await lab.console.query('saved', { withState: true })) as { value: Answer<'saved'> };
    const { console, clock } = await reloaded(lab, parts);
    clock.turn(5_000);
    expect(await console.hash()).toMatchObject({ hash, at, transport: { mode: 'paused' } });
    expect(console.last('welcome')?.notice).toBeNull();
    await console.open(value.scenario, null, { ...value.past, state: JSON.parse(value.stateText!) as never });
    expect(await console.hash()).toMatchObject({ hash });
    expect(console.last('welcome')?.notice).toBeNull();
    expect(console.last('crashed')).toBeUndefined();
  });

  it('when the user goes back, then all windows can act again, before the last action', async () => {
    const { console, window } = await stopped();
    const second = window();
    expect(await timeline(console, 'undo', {})).toMatchObject({ ok: true, value: { at: 2 * SECOND } });
    expect([console, second].map(isLive)).toEqual([true, true]);
    expect(await console.hash()).toMatchObject({ at: 2 * SECOND, commands: [] });
    expect(await second.order('saveVm', SQL01)).toMatchObject({ ok: true });
  });

  it('when the steps to reproduce are opened, then they have the action, and end before the error', async () => {
    const { reproduction, at } = (await stopped()).crash;
    const lab = await createRunningLab({ parts });
    await lab.console.open(reproduction!.scenario, null, reproductionOf(reproduction!, at));
    const reported = () => {
      lab.clock.turn(100);
      return lab.console.last('crashed')?.message ?? lab.console.last('welcome')?.notice;
    };
    await expect.poll(reported, { interval: 1 }).toContain(BUG);
    const opened = await lab.console.hash();
    expect(opened.commands).toMatchObject([{ name: 'pauseVm' }]);
    expect(opened.at).toBeLessThan(MINUTE);
  });
});

describe('given an action that throws', () => {
  const parts = throwsIn('resumeVm');

  it('then nothing of it is shown or stored, the steps have it, and going back keeps the action before it', async () => {
    const lab = await afterOneAction(parts);
    const { console } = lab;
    await console.transport({ kind: 'advance', ms: SECOND });
    const before = await console.hash();
    expect(await console.order('resumeVm', SQL01)).toMatchObject(STOPPED);
    expect(console.last('crashed')).toMatchObject({
      reproduction: { commands: [{ name: 'pauseVm' }, { name: 'resumeVm' }] },
      before: { at: 3 * SECOND, lost: 1, canUndo: true },
    });
    expect(await console.hash()).toEqual(before);
    expect(await timeline(console, 'undo', {})).toMatchObject({
      value: { action: expect.stringMatching(/Resume/) },
    });
    expect(await console.hash()).toEqual(before);
    expect(await (await reloaded(lab, parts)).console.hash()).toEqual(before);
  });

  it('when it is a step of a recovery plan, then the plan stops in the same way', async () => {
    const { console } = await createRunningLab({ parts: throwsIn('healFault') });
    for (const host of ['host:1', 'host:2'] as const)
      await console.order('injectFault', { fault: { kind: 'nodePowerLoss', host } });
    await console.transport({ kind: 'advance', ms: MINUTE });
    const before = await console.hash();
    expect(await timeline(console, 'carryOutPlan', { mayRiskData: false })).toMatchObject(STOPPED);
    expect(console.last('crashed')?.reproduction?.commands.at(-1)).toMatchObject({ name: 'healFault' });
    expect(await console.hash()).toEqual(before);
  });
});

it('given an action that breaks an invariant while the clock is paused, then it is noticed, and left out with those after it', async () => {
  const lab = await afterOneAction(falseWhen(isPaused));
  await lab.console.order('saveVm', { vm: 'vm:2' });
  expect((await crashIn(lab, lab.console)).before).toEqual({ at: 2 * SECOND, lost: 2, canUndo: true });
  expect(lab.disk.stored().entries).toEqual([]);
});

it('given an invariant that was never true, then the actions are kept', async () => {
  let isChecked = false;
  const lab = await afterOneAction(falseWhen(() => isChecked));
  isChecked = true;
  expect((await crashIn(lab, lab.console)).before).toMatchObject({ at: 2 * SECOND, lost: 0 });
  expect(lab.disk.stored().entries).toHaveLength(1);
});

it('given an error without any action, then no way back is offered, and another datacenter opens', async () => {
  const lab = await createRunningLab({ parts: throwsAt(3 * SECOND) });
  expect((await crashIn(lab, lab.console)).before).toEqual({ at: 2_999, lost: 0, canUndo: false });
  expect(await lab.console.open({ ...twoNodes, name: 'Other' })).toMatchObject({ ok: true });
  expect(isLive(lab.console)).toBe(true);
});

it('given an error while a drill is finished, then it hides its faults, and a reload opens the attempt before the error', async () => {
  const drill = fixedDrill('sql-is-unreachable');
  const error = drill.takeoverMs + MINUTE;
  const parts = throwsAt(error);
  const lab = await createLab({ parts });
  const window = lab.window();
  await window.ask((call) => ({
    type: 'open',
    call,
    seed: null,
    past: null,
    ...newDrillSession(drill, 'id', 0),
  }));
  await timeline(window, 'exercise', { kind: 'start' });
  await timeline(window, 'exercise', { kind: 'finish' });
  const crash = await crashIn(lab, window);
  expect(crash).toMatchObject({ reproduction: null, before: { at: error - 1, canUndo: false } });
  expect(crash.message).not.toContain(BUG);
  expect(await timeline(window, 'exercise', { kind: 'finish' })).toMatchObject(STOPPED);
  const { console } = await reloaded(lab, parts);
  expect(console.frames().at(-1)).toMatchObject({ at: error - 1, transport: { mode: 'paused' } });
  expect(shownIn(console)).toMatchObject({ phase: 'running' });
  await window.startAgain();
  await settled();
  expect(shownIn(window)).toMatchObject({ phase: 'briefing' });
});
