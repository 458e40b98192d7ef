/**
 * The job that implements a tip. As in VMM, each step is an ordinary action with its own job, which carries the
 * tip's id. A remedy is thus checked and logged like any administrator's action.
 */
import type { CauseId, JobId } from '../../../domain/ids.ts';
import type { ProFinding, TipRemedy } from '../../../domain/load/pro.ts';
import { refusalText, type Refusal } from '../../../domain/refusals.ts';
import { MINUTE, SECOND } from '../../../domain/units.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { configureVm } from '../machines/configure-vm.ts';
import { moveGroup } from '../clusters/groups.ts';
import { configureMemory } from '../machines/memory.ts';
import { accept, refuse } from '../../checks/command-rule.ts';
import { passes } from '../placement/targets.ts';
import { vmActions } from '../machines/virtual-machines.ts';
import { completeStep, endJob } from '../../vmm/job.ts';

const CHECK_EVERY_MS = SECOND;
const TIMEOUT_MS = 5 * MINUTE;

type Step = { name: string; start: (ctx: Ctx) => { ok: true; value: { job: JobId } } | Refusal };

const changeOf = (remedy: TipRemedy): Step => {
  const { vm } = remedy;
  if (!('to' in remedy))
    return remedy.kind === 'processors'
      ? { name: 'Add a processor', start: (ctx) => configureVm(ctx, { vm, vcpus: remedy.amount }) }
      : { name: 'Add memory', start: (ctx) => configureMemory(ctx, { vm, ramMB: remedy.amount }) };
  const { kind, to } = remedy;
  if (kind === 'live')
    return { name: 'Live migrate', start: (ctx) => vmActions.liveMigrate(ctx, { vm, to }) };
  if (kind === 'quick')
    return { name: 'Quick migrate', start: (ctx) => vmActions.quickMigrate(ctx, { vm, to }) };
  return {
    name: 'Move to the other node',
    start: (ctx) => {
      const { group, name } = ctx.world.vms[vm];
      return group === null
        ? refuse('not-highly-available', 'vm', { vm: name })
        : moveGroup(ctx, { group, to });
    },
  };
};

const stepsOf = (remedy: TipRemedy): Step[] => {
  const { kind, vm } = remedy;
  if (kind === 'live' || kind === 'quick') return [changeOf(remedy)];
  return [
    { name: 'Shut down the virtual machine', start: (ctx) => vmActions.shutDownVm(ctx, { vm }) },
    changeOf(remedy),
    { name: 'Start the virtual machine', start: (ctx) => vmActions.startVm(ctx, { vm }) },
  ];
};

/** Opens the job that implements or dismisses a tip. */
export const acceptFor = (ctx: Ctx, kind: 'implementTip' | 'dismissTip', finding: ProFinding, how = '') => {
  const { remedy, text, id } = finding;
  const steps = kind === 'implementTip' ? stepsOf(remedy!).map(({ name }) => name) : undefined;
  const accepted = accept(ctx, kind, { subject: text.replace(/\.$/, how), steps });
  const job = ctx.edit('jobs', accepted.job);
  job.proTipId = id;
  job.tipWork = { finding, child: null };
  return accepted;
};

const continueAfter = (ctx: Ctx, ms: number, job: JobId, cause: CauseId): void =>
  ctx.after(ms, 'vmm.tipGoesOn', { job }, { class: PRIORITY.action, cause });

export const beginImplementing = (ctx: Ctx, finding: ProFinding, isAutomatic = false): JobId => {
  const { job, cause } = acceptFor(ctx, 'implementTip', finding, isAutomatic ? ' (automatic)' : '');
  continueAfter(ctx, 0, job, cause);
  return job;
};

type Job = ReadWorld['jobs'][string];

/** Whether an administrator has done something else with the virtual machine since the job began. */
const isOvertaken = (world: ReadWorld, { because, proTipId }: Job, { vm }: TipRemedy): boolean => {
  if (!Object.hasOwn(world.vms, vm)) return true;
  const { group } = world.vms[vm];
  return allOf(world.jobs).some(
    (other) =>
      other.because > because &&
      other.proTipId !== proTipId &&
      (other.vm === vm || (group !== null && other.group === group)),
  );
};

const checkStartStep = (ctx: Ctx, { id, proTipId }: Job, step: Step): Refusal | null => {
  const reply = step.start(ctx);
  if (!reply.ok) return reply;
  ctx.edit('jobs', reply.value.job).proTipId = proTipId;
  ctx.edit('jobs', id).tipWork!.child = reply.value.job;
  return null;
};

const fail = (ctx: Ctx, { id }: Job, reason: string, cause: CauseId = ctx.cause): void =>
  endJob(
    ctx,
    ctx.edit('jobs', id),
    'failed',
    ctx.emit('tipNotImplemented', { job: id }, { data: { reason }, cause }),
  );

/** Fails the job. A virtual machine that was shut down for the change is started again, unchanged. */
const giveUp = (ctx: Ctx, job: Job, reason: string, cause?: CauseId): void => {
  const remedy = job.tipWork!.finding.remedy!;
  const start = stepsOf(remedy).at(2);
  const { name, phase } = ctx.world.vms[remedy.vm];
  if (start === undefined || phase.kind !== 'off') return fail(ctx, job, reason, cause);
  const isStarted = job.steps[2].state === 'waiting' && checkStartStep(ctx, job, start) === null;
  fail(ctx, job, isStarted ? reason : `${reason}, and ${name} is still off`, cause);
};

/** Rule: the job checks whether its step has ended, and starts the next one. */
export const continueTip: Rule<'job'> = (ctx, ids) => {
  const { world } = ctx;
  const job = world.jobs[ids.job];
  const { child, finding } = job.tipWork!;
  const remedy = finding.remedy!;
  const running = () => job.steps.findIndex(({ state }) => state === 'running');
  if (child !== null) {
    const { state = 'completed', error = null } = Object.hasOwn(world.jobs, child) ? world.jobs[child] : {};
    if (state === 'running') return continueAfter(ctx, CHECK_EVERY_MS, job.id, ctx.cause);
    ctx.edit('jobs', job.id).tipWork!.child = null;
    if (state !== 'completed') {
      const reason = `the step "${job.steps[running()].name}" ${state === 'failed' ? 'failed' : 'was canceled'}`;
      return (isOvertaken(world, job, remedy) ? fail : giveUp)(ctx, job, reason, error ?? ctx.cause);
    }
    completeStep(ctx, job.id, ctx.cause);
    if (job.state !== 'running') return;
  }
  if (isOvertaken(world, job, remedy))
    return fail(ctx, job, 'another action was started on the virtual machine');
  const refusal = checkStartStep(ctx, job, stepsOf(remedy)[running()]);
  if (refusal !== null && !(passes(refusal) && world.now - job.steps[running()].since! < TIMEOUT_MS))
    return giveUp(ctx, job, refusalText(refusal).reason.replace(/\.$/, ''));
  continueAfter(ctx, CHECK_EVERY_MS, job.id, ctx.cause);
};
