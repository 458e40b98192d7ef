import { describe, expect, it } from 'vitest';
import type { AnswerOf } from '../../src/api/contract/operations.ts';
import type { RecoveryStep } from '../../src/simulation/domain/outages/recovery-plan.ts';
import { MINUTE } from '../../src/simulation/domain/units.ts';
import { parts } from '../../src/simulation/worker/testing/parts.ts';
import { openLab, type ApiLab } from './api-lab.ts';
import { withFlagsApart, withFlagsInArgs } from '../../src/simulation/domain/outages/plan-flags.ts';
import { recoveryOperations } from '../../src/api/contract/recovery-operations.ts';

type Api = Pick<ApiLab, 'json'>;

const RUN_PLAN = 'POST /recovery-plan/carry-out';

/** DEV01 is on a host of no cluster, so its plan has a step for later: the start, when the host has booted. */
const withHostDown = async () => {
  const lab = await openLab();
  await lab.send('POST /faults', { body: { kind: 'nodePowerLoss', host: 'host:4' } });
  await lab.advance(MINUTE);
  return lab;
};

const actionsIn = async (api: Api) =>
  (await api.json<AnswerOf<'reproduction'>>('GET /datacenter/reproduction')).commands.map(({ name }) => name);

const problemsIn = async (api: Api, query = '') =>
  (await api.json<AnswerOf<'diagnosis'>>(`GET /diagnosis${query}`)).problems.map(({ kind }) => kind);

describe('the diagnosis', () => {
  it('given a host without power, then it names the reason, and gives the plan as actions of a file', async () => {
    const { problems, plan } = await (await withHostDown()).json<AnswerOf<'diagnosis'>>('GET /diagnosis');
    expect(problems).toMatchObject([
      { vms: ['vm:7'], text: expect.stringContaining('It is not highly available') },
    ]);
    expect(plan).toEqual([
      { at: '60000ms', do: 'healFault', fault: 'nodePowerLoss', host: 'ALONE' },
      { at: expect.stringMatching(/^\d+ms$/), do: 'startVm', vm: 'DEV01' },
    ]);
  });

  it('given an earlier instant, then it is that of the past', async () => {
    const lab = await withHostDown();
    await lab.send('POST /faults', { body: { kind: 'guestHang', vm: 'vm:3' } });
    await lab.advance(MINUTE);
    expect(await problemsIn(lab)).toEqual(['guestHung', 'notClustered']);
    expect(await problemsIn(lab, '?asOf=30000')).toEqual(['notClustered']);
  });
});

it.each<RecoveryStep>([
  { at: 0, name: 'restoreVm', args: { vm: 'vm:1', lun: null, newLunMB: null } },
  { at: 0, name: 'connectIscsi', args: { host: 'host:1', network: null, multipath: true, persistent: true } },
])(
  'given a plan with the step $name, then it meets the contract, and the console gets every argument',
  async (step) => {
    const plan = await (await withHostDown()).json<AnswerOf<'recoveryPlan'>>('GET /recovery-plan');
    const sent = withFlagsApart({ ...plan, stages: [{ ...plan.stages[0], steps: [step] }] });
    const { stages } = recoveryOperations.recoveryPlan.answer.schema.parse(sent);
    expect(stages[0].steps.map(withFlagsInArgs)).toEqual([step]);
  },
);

describe('carrying out the plan', () => {
  it('given a failed witness, then it is a warning, also in the past and after a reload, until the plan has fixed it', async () => {
    const lab = await openLab();
    const kindsIn = async (api: Api, query = '') =>
      (await api.json<AnswerOf<'diagnosis'>>(`GET /diagnosis${query}`)).warnings.flatMap(
        ({ kind, isIntended }) => (isIntended ? [] : kind),
      );
    await lab.send('POST /faults', { body: { kind: 'witnessDiskFail', cluster: 'cluster:1' } });
    await lab.advance(5 * MINUTE);
    expect([await problemsIn(lab), await kindsIn(lab)]).toEqual([
      [],
      expect.arrayContaining(['witnessFailed']),
    ]);
    const { at, mendedAt } = await lab.json<AnswerOf<'carryOutPlan'>>(RUN_PLAN, { body: {} });
    await lab.advance(mendedAt - at);
    const again = await lab.reload();
    expect(await actionsIn(again)).toEqual(['injectFault', 'healFault', 'bringWitnessOnline']);
    expect(await kindsIn(again)).toEqual([]);
    expect(await kindsIn(again, `?asOf=${4 * MINUTE}`)).toContain('witnessFailed');
  });

  it('given steps for later, then each is an action at its time, and the promise is kept', async () => {
    const lab = await withHostDown();
    const { backAt, at } = await lab.json<AnswerOf<'carryOutPlan'>>(RUN_PLAN, { body: {} });
    expect(await actionsIn(lab)).toEqual(['injectFault', 'healFault']);
    await lab.advance(backAt - at);
    expect(await actionsIn(lab)).toEqual(['injectFault', 'healFault', 'startVm']);
    expect(await problemsIn(lab)).toEqual([]);
  });

  it('given a reload in between, then the rest of the plan is still to come, and nothing is taken twice', async () => {
    const lab = await withHostDown();
    await lab.send(RUN_PLAN, { body: {} });
    const again = await lab.reload();
    expect(await again.json('POST /recovery-plan/stop', { body: {} })).toEqual({ dropped: 1 });
    expect(await actionsIn(again)).toEqual(['injectFault', 'healFault']);
  });

  it.each([
    ['another action', 'POST /virtual-machines/vm:3/pause', {}],
    ['Stop', 'POST /recovery-plan/stop', {}],
    ['Undo', 'POST /timeline/undo', {}],
    ['a new branch', 'POST /branches', { name: 'Other' }],
  ])('given %s, then the plan ends, also after a reload', async (_, request, body) => {
    const lab = await withHostDown();
    await lab.send(RUN_PLAN, { body: {} });
    expect((await lab.send(request, { body })).ok).toBe(true);
    await lab.advance(10 * MINUTE);
    expect(await actionsIn(lab)).not.toContain('startVm');
    expect(await (await lab.reload()).json('POST /recovery-plan/stop', { body: {} })).toEqual({ dropped: 0 });
  });

  it('given nothing to do, then it is refused and nothing changes', async () => {
    const lab = await openLab();
    const before = await lab.everything();
    expect(await lab.problem(RUN_PLAN, { body: {} })).toMatchObject({
      status: 409,
      detail: expect.stringMatching(/^The plan has no steps\. No virtual machine is waiting/),
    });
    expect(await lab.everything()).toEqual(before);
  });

  it('given a step that risks data, then the plan is executed only if that is confirmed', async () => {
    const lab = await openLab({
      parts: {
        // No fault leads here, because every fault can be repaired.
        createEngine: (scenario) => {
          const engine = parts.createEngine(scenario);
          engine.order('saveVm', { vm: 'vm:3' });
          engine.runUntil(MINUTE);
          for (const host of Object.values(engine.world.hosts))
            host.cpu = { vendor: 'AMD', family: 'Opteron 8300' };
          engine.order('startVm', { vm: 'vm:3' });
          engine.runUntil(2 * MINUTE);
          return engine;
        },
      },
    });
    expect(await lab.problem(RUN_PLAN, { body: {} })).toMatchObject({ status: 409, field: 'mayRiskData' });
    expect(await actionsIn(lab)).toEqual([]);
    await lab.send(RUN_PLAN, { body: { mayRiskData: true } });
    expect((await actionsIn(lab))[0]).toBe('discardSavedState');
  });
});
