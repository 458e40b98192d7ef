/** The Jobs grid's rows, newest first. */
import { jobLabel } from '../../../simulation/domain/actions/job-labels.ts';
import type { SimEvent } from '../../../simulation/domain/events.ts';
import type { DurationForecast } from '../../../simulation/domain/forecasts/forecast.ts';
import type { GroupId, HostId, JobId, MigrationId, VmId } from '../../../simulation/domain/ids.ts';
import type { Job, JobStep } from '../../../simulation/domain/records/management.ts';
import type { DatacenterState } from '../datacenter-store.ts';
import { nameOfIn } from '../name-of.ts';
import { useDerived } from './rows.ts';
import { stableRows } from '../memo/stable-rows.ts';
import { flowFraction } from '../../../simulation/domain/machines/vm-status.ts';
import { activityOf, type Activity } from './vms/vm-activity.ts';

export type JobRow = {
  id: JobId;
  number: number;
  kind: Job['kind'];
  name: string;
  state: Job['state'];
  subject: string;
  vm: VmId | null;
  group: GroupId | null;
  host: HostId | null;
  target: HostId | null;
  migration: MigrationId | null;
  /** For a virtual machine, the forecast of its downtime; for a host, that of the whole job. */
  forecast: DurationForecast | null;
  startedAt: number;
  endedAt: number | null;
  steps: JobStep[];
  /** 0 to 1: the completed steps, and the progress of the current one if it is known. */
  progress: number;
  /** Progress of the current step; null if it is unknown. */
  stepProgress: number | null;
  /**
   * Why the job failed. `fact` is the event that ended it, or null if no longer stored; `cause` is the root cause, if
   * that is another event.
   */
  error: { fact: SimEvent | null; cause: SimEvent | null } | null;
};

/**
 * Returns the first thing that went wrong, such as a host losing power, by following causes back to a fault or an
 * action. Events are sorted by id and causes precede effects, so one pass is enough. Returns null if the failure
 * explains itself, or if the job caused it.
 */
const firstCause = (event: SimEvent, { because }: Job, events: readonly SimEvent[]): SimEvent | null => {
  let first = event;
  for (let i = events.indexOf(event) - 1; i >= 0; i -= 1) {
    if (events[i].id !== first.cause) continue;
    if (events[i].id === because) return null;
    if (events[i].kind === 'faultInjected' || events[i].kind === 'ordered')
      return first === event ? null : first;
    first = events[i];
  }
  // The start of the chain is no longer stored.
  return null;
};

const errorOf = (job: Job, events: readonly SimEvent[]): JobRow['error'] => {
  if (job.error === null) return null;
  const event = events.findLast(({ id }) => id === job.error) ?? null;
  return { fact: event, cause: event && firstCause(event, job, events) };
};

/** Activities that a job waits for. The guest that boots afterwards is not part of the job. */
const WAITED_FOR: readonly Activity['kind'][] = [
  'saving',
  'restoring',
  'powering',
  'shuttingDown',
  'checkpointing',
  'deploying',
  'settingUp',
  'storing',
  'converting',
  'expanding',
  'creating',
];

const stepProgressOf = (job: Job, { tables, at }: DatacenterState): number | null => {
  const vm = job.state === 'running' && job.vm !== null ? tables.vms.get(job.vm) : undefined;
  if (!vm) return null;
  const copy = vm.backupWork?.job === job.id && vm.backupWork.flow && tables.flows.get(vm.backupWork.flow);
  if (copy) return flowFraction(copy, at);
  const activity = activityOf(vm, tables, at);
  return 'fraction' in activity && WAITED_FOR.includes(activity.kind) ? activity.fraction : null;
};

const progressOf = ({ steps, state }: Job, stepProgress: number | null): number => {
  if (state === 'completed') return 1;
  const over = steps.filter(
    (step) => step.state === 'completed' || (state === 'running' && step.state === 'canceled'),
  ).length;
  return (over + (stepProgress ?? 0)) / steps.length;
};

const rowsOf = (state: DatacenterState): JobRow[] => {
  const { tables, events } = state;
  const nameOf = nameOfIn(tables);
  return [...tables.jobs.values()]
    .map((job) => {
      const on = job.vm ?? job.group ?? job.guestCluster ?? job.host ?? job.cluster ?? job.lun;
      const to = job.target === null ? '' : ` to ${nameOf(job.target)}`;
      const stepProgress = stepProgressOf(job, state);
      return {
        id: job.id,
        number: Number(job.id.slice('job:'.length)),
        kind: job.kind,
        name: jobLabel(job.kind),
        state: job.state,
        subject: `${job.subject ?? (on === null ? '' : nameOf(on))}${to}`,
        vm: job.vm,
        group: job.group,
        host: job.host,
        target: job.target,
        migration: job.migration,
        forecast: job.forecast,
        startedAt: job.startedAt,
        endedAt: job.endedAt,
        steps: job.steps,
        progress: progressOf(job, stepProgress),
        stepProgress,
        error: errorOf(job, events),
      };
    })
    .toSorted((a, b) => b.number - a.number);
};

export const jobRows = stableRows(rowsOf);

export const useJobRows = (): readonly JobRow[] => useDerived(jobRows);
