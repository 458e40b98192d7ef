import { expect, it } from 'vitest';
import type { AnswerOf } from '../../src/api/contract/operations.ts';
import { MINUTE } from '../../src/simulation/domain/units.ts';
import { openLab, type ApiLab } from './api-lab.ts';
import { fiveHosts } from './datacenter.ts';

type Api = Pick<ApiLab, 'json' | 'send'>;

const pause = (api: Api, vm: number, gesture?: string) =>
  api.send(`POST /virtual-machines/vm:${vm}/pause`, {
    body: {},
    headers: gesture ? { Gesture: gesture } : {},
  });
const mark = (api: Api, id: string, isRunning = true) =>
  api.send(`PUT /gestures/${id}`, { body: { isRunning } });
const undo = (api: Api) => api.json<AnswerOf<'undo'>>('POST /timeline/undo', { body: {} });
const count = async (api: Api) =>
  (await api.json<AnswerOf<'reproduction'>>('GET /datacenter/reproduction')).commands.length;

const paused = (vm: number) => `“Pause: ${fiveHosts.vms[vm - 1].name}”`;

it('given four actions of one gesture, when it is undone, then the answer names them, and a fifth is refused', async () => {
  const lab = await openLab();
  for (const vm of [1, 2, 3, 4]) await pause(lab, vm, 'all');
  expect((await undo(lab)).text).toBe(
    `The simulation is paused just before these 4 actions: ${paused(1)}, ${paused(2)} and 2 more.`,
  );
  const late = await pause(lab, 5, 'all');
  expect([late.status, await late.json()]).toMatchObject([409, { type: '/problems/gesture-undone' }]);
  expect(await count(lab)).toBe(0);
});

it('given a click while a script sleeps, when it is undone, then the script continues', async () => {
  const lab = await openLab();
  await mark(lab, 'script');
  await pause(lab, 1, 'script');
  await pause(lab, 2, 'click');
  expect((await undo(lab)).text).toBe(`The simulation is paused just before ${paused(2)}.`);
  expect((await pause(lab, 3, 'script')).ok).toBe(true);
});

it('given a script that acted after a click, when the click is undone, then the script stops, and the next Undo takes its rest', async () => {
  const lab = await openLab();
  await mark(lab, 'script');
  await pause(lab, 1, 'script');
  await pause(lab, 2, 'click');
  await pause(lab, 3, 'script');
  expect((await undo(lab)).text).toBe(
    `The script was stopped. The simulation is paused just before ${paused(2)}. This also took back 1 action that followed: ${paused(3)}.`,
  );
  expect([(await mark(lab, 'script')).status, await count(lab)]).toEqual([409, 1]);
  expect((await undo(lab)).text).toBe(`The simulation is paused just before ${paused(1)}.`);
});

it('given a script without an action yet, when Undo is used, then the action before it stays', async () => {
  const lab = await openLab();
  await pause(lab, 1);
  await lab.advance(MINUTE);
  await mark(lab, 'script');
  await lab.advance(MINUTE);
  expect(await undo(lab)).toMatchObject({ at: MINUTE, action: 'Run a script' });
  expect(await count(lab)).toBe(1);
});

it('given a recovery plan with a step for later, when it is undone after a reload, then the answer says that it was stopped', async () => {
  const lab = await openLab();
  await lab.send('POST /faults', { body: { kind: 'nodePowerLoss', host: 'host:4' } });
  await lab.advance(MINUTE);
  await lab.send('POST /recovery-plan/carry-out', { body: {} });
  expect((await undo(await lab.reload())).text).toBe(
    `The recovery plan was stopped. The simulation is paused just before “Restore power to ${fiveHosts.hosts[3].name}”.`,
  );
});

it('given the way back to normal, when it has run to its end, then one Undo takes back all of its steps', async () => {
  const lab = await openLab();
  await lab.send('POST /faults', { body: { kind: 'nodePowerLoss', host: 'host:2' } });
  await lab.advance(10 * MINUTE);
  const { stages } = await lab.json<AnswerOf<'carryOutPlan'>>('POST /recovery-plan/carry-out', {
    body: { untilNormal: true },
  });
  await lab.advance(20 * MINUTE);
  const steps = stages.flatMap((stage) => stage.steps);
  expect([steps.at(-1)!.name, await count(lab)]).toEqual(['quickMigrate', 1 + steps.length]);
  expect([(await undo(lab)).at, await count(lab)]).toEqual([10 * MINUTE, 1]);
});

it('given gestures of one and of two actions, when they are saved, then only the longer one is written, as a number', async () => {
  const lab = await openLab();
  for (const [place, gesture] of ['two', 'one', 'two', undefined].entries())
    await pause(lab, place + 1, gesture);
  const { actions } = await lab.json<{ actions: { gesture?: number }[] }>('GET /datacenter/saved');
  expect(actions.map(({ gesture }) => gesture)).toEqual([1, undefined, 1, undefined]);
});
