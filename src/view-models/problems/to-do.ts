/**
 * What to do next, as one step. The engine's recovery plan decides. Where it has nothing to do, the remedies of the
 * problems follow, and last the return of the machines that had to leave their host.
 */
import { stagesOf } from '../../domain/diagnosis/plan-text.ts';
import { sentences, timeLeftText } from '../../domain/diagnosis/wording.ts';
import type { HostId, VmId } from '../../domain/ids.ts';
import { isNeverStarted } from '../../domain/machines/vm-status.ts';
import type { DescribedPlan, RecoveryStage } from '../../domain/outages/recovery-plan.ts';
import { MINUTE, type SimMs } from '../../domain/units.ts';
import { same } from '../../lib/same.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { underWayIn } from '../advice/under-way.ts';
import { downIn, hasPlan, isStuck } from '../outages/down.ts';
import type { DatacenterProblem } from './problem.ts';
import { actionsOf } from './remedy.ts';

/** A host that is in service again, and the virtual machines that have not returned to it. */
export type ReturnedHost = { host: HostId; name: string; vms: VmId[]; isEmpty: boolean };

/** `stage` is the only step of the plan. `plan` opens the plan, which has several steps or a price to read first. */
export type ToDoStep =
  | { kind: 'remedy'; problem: DatacenterProblem }
  | { kind: 'stage'; stage: RecoveryStage }
  | { kind: 'plan'; stages: RecoveryStage[] }
  | { kind: 'wait'; until: SimMs }
  | ({ kind: 'bringBack' } & ReturnedHost);

/** `cause` is the problem that the step is about, and `line` says what the step changes. */
export type ToDo = { step: ToDoStep | null; cause: DatacenterProblem | undefined; line: string };

/** `plan` is undefined if none is needed, or while it is being made. */
type Known = {
  problems: readonly DatacenterProblem[];
  plan: DescribedPlan | undefined;
  isPlanPending: boolean;
  returned: ReturnedHost | null;
};

const hasStopped = ({ diagnosis, tables }: DatacenterState): boolean =>
  diagnosis.machines.some(
    ({ blocker, vms }) =>
      blocker.kind === 'stopped' && vms.some((vm) => !isNeverStarted(tables.vms.get(vm)!)),
  );

/** Whether the plan could have anything to say. A drill hides it, and a second plan would undo work in progress. */
export const needsPlan = (state: DatacenterState): boolean =>
  !state.veiled &&
  state.planned.length === 0 &&
  !underWayIn(state).holdsPlan &&
  (state.tables.faults.size > 0 ||
    hasPlan(state) ||
    downIn(state).length > 0 ||
    state.diagnosis.warnings.some(({ isIntended, kind }) => !isIntended || kind === 'restarting') ||
    hasStopped(state));

/** Whether a failover to another site or to replicas ends the wait sooner than the plan, or is the only way to. */
export const failoverLeads = ({ failover, replicaFailover, lost }: DescribedPlan): boolean => {
  const way = failover ?? replicaFailover;
  return way !== undefined && (way.isQuicker || way.back.some((vm) => lost.includes(vm)));
};

/**
 * Returns the forecast to print beside a list of what to do. Without steps, that list has the remedies of the problems,
 * so the forecast must not say that they have no step.
 */
export const outlookOf = ({ stages, outlook, effect, failover, replicaFailover }: DescribedPlan): string =>
  stages.length > 0 ? outlook : sentences(effect, failover?.text, replicaFailover?.text);

/** Describes the next step of the running plan, or returns null if none is running. */
export const nextStepText = ({ planned, tables, at }: DatacenterState): string | null => {
  if (planned.length === 0) return null;
  const [{ text }] = stagesOf(planned, { nameOf: nameOfIn(tables) });
  return `The plan is being carried out. Next step, in ${timeLeftText(planned[0].at - at)}: ${text}.`;
};

const isRemedyOf = ({ steps }: RecoveryStage, { remedy }: DatacenterProblem, tables: Tables): boolean =>
  remedy !== null &&
  same(
    actionsOf(remedy, tables),
    steps.map(({ name, args }) => ({ name, args })),
  );

const isFault = ({ remedy }: DatacenterProblem): boolean => remedy?.name === 'healFault';

/** The headline already names the machines and clusters that are down, so any other problem comes first. */
const causeAmong = (problems: readonly DatacenterProblem[]): DatacenterProblem | undefined =>
  problems.find(({ on }) => !on.startsWith('vm:') && !on.startsWith('cluster:')) ?? problems.at(0);

/** A lesson or a drill runs its own clock, and the past has no wait to skip. */
const waitUntil = (until: SimMs, { exercise, past }: DatacenterState): ToDoStep | null =>
  exercise || past ? null : { kind: 'wait', until };

const ofSteps = (
  plan: DescribedPlan,
  problems: readonly DatacenterProblem[],
  state: DatacenterState,
): ToDo => {
  const { stages, disturbed, effect } = plan;
  const [stage] = stages;
  const problem = problems.find((it) => isRemedyOf(stage, it, state.tables));
  const cause = problem ?? problems.find(isFault) ?? causeAmong(problems);
  const line = sentences(failoverLeads(plan) && 'Slower than the failover.', effect);
  // A step that is not due for a while is offered when its time has come.
  const [{ at: dueAt }] = stage.steps;
  const wait = dueAt > plan.at + MINUTE && waitUntil(dueAt, state);
  if (wait) return { step: wait, cause, line: sentences(`Next step: ${stage.text}.`, line) };
  if (stages.length > 1 || stage.risk !== null || disturbed.length > 0)
    return { step: { kind: 'plan', stages }, cause, line };
  return { step: problem ? { kind: 'remedy', problem } : { kind: 'stage', stage }, cause, line };
};

/** Returns when the machines are back, or else the warnings have ended; undefined if neither is to come. */
const endOfWait = ({ at, back, backAt, mendedAt }: DescribedPlan): SimMs | undefined =>
  [back.length > 0 ? backAt : at, mendedAt].find((end) => end > at);

const withoutPlan = (state: DatacenterState, { problems, plan, isPlanPending, returned }: Known): ToDo => {
  const line = plan ? outlookOf(plan) : '';
  const remedies = problems.filter(({ remedy }) => remedy !== null);
  // While the plan is being made, only a lone repair of an ordinary failure is likely to stay the step.
  const isOpen = isPlanPending && (remedies.length !== 1 || isStuck(state.diagnosis));
  // A remedy beside machines that nothing brings back, or beside a site failover, would look like their repair.
  if (isOpen || (plan?.lost.length ?? 0) > 0 || underWayIn(state).hasJob)
    return { step: null, cause: problems.at(0), line };
  const problem = remedies.at(0);
  if (problem) return { step: { kind: 'remedy', problem }, cause: problem, line };
  return returned
    ? {
        step: { kind: 'bringBack', ...returned },
        cause: undefined,
        line: 'Machines do not return by themselves.',
      }
    : { step: null, cause: problems.at(0), line };
};

export const toDoOf = (state: DatacenterState, known: Known): ToDo => {
  const { problems, plan } = known;
  const running = nextStepText(state);
  if (running !== null)
    return { step: waitUntil(state.planned[0].at, state), cause: causeAmong(problems), line: running };
  if (plan && plan.stages.length > 0) return ofSteps(plan, problems, state);
  const until = plan && endOfWait(plan);
  const wait = until === undefined ? null : waitUntil(until, state);
  return plan && wait
    ? { step: wait, cause: causeAmong(problems), line: outlookOf(plan) }
    : withoutPlan(state, known);
};
