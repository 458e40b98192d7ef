/** Lists a failed job as a problem, for an hour or until the administrator starts another job. */
import { jobLabel } from '../../../simulation/domain/actions/job-labels.ts';
import { eventSentence } from '../../../simulation/domain/outages/event-text.ts';
import type { Job } from '../../../simulation/domain/records/management.ts';
import { HOUR } from '../../../simulation/domain/units.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { recordsWhere } from '../../store/memo/records-where.ts';
import type { DatacenterProblem } from './problem.ts';
import { textContextOf } from '../text-context.ts';

const failedJobs = recordsWhere('jobs', ({ state }) => state === 'failed');

/** A failed update leaves its cluster half updated, so it stays a problem until the next update. */
const failedUpdates = (state: DatacenterState): Job[] =>
  failedJobs(state).filter(
    ({ kind, cluster, endedAt }) =>
      kind === 'updateCluster' &&
      state.tables.clusters.has(cluster!) &&
      [...state.tables.jobs.values()].every(
        (it) => it.kind !== kind || it.cluster !== cluster || it.startedAt < endedAt!,
      ),
  );

const lastFailure = (state: DatacenterState): Job[] => {
  const { tables, diagnosis } = state;
  const job = failedJobs(state).at(-1);
  if (!job || state.at - job.endedAt! > HOUR) return [];
  const isReported = diagnosis.warnings.some((it) => it.kind === 'drainFailed' && it.host === job.host);
  const isSettled = job.kind === 'evacuateNode' && !tables.hosts.get(job.host!)?.vms.length;
  return isReported ||
    isSettled ||
    [...tables.jobs.values()].some(({ startedAt }) => startedAt > job.endedAt!)
    ? []
    : [job];
};

const problemOf = (job: Job, state: DatacenterState): DatacenterProblem => {
  const { events, diagnosis } = state;
  const { id, kind, vm, group, host, cluster, lun, error, endedAt: since } = job;
  const [{ nameOf, clock }, on] = [textContextOf(state), vm ?? group ?? host ?? cluster ?? lun];
  // Omit the event for a blocked start: it says only why the cluster gave up, while the diagnosis says why the start
  // failed.
  const isBlocked =
    kind === 'startVm' &&
    diagnosis.machines.some(({ vms, blocker }) => blocker.kind === 'obstacle' && vms.includes(vm!));
  const event = !isBlocked && events.findLast((it) => it.id === error);
  return {
    id,
    on: id,
    name: `The job "${jobLabel(kind)}"`,
    text: `${on ? `for ${nameOf(on)} ` : ''}failed at ${clock(since!)}`,
    ...(event && { reason: `Its error was "${eventSentence(event, nameOf)}".` }),
    severity: 'warning',
    since,
    remedy: null,
  };
};

export const jobProblems = (state: DatacenterState): DatacenterProblem[] =>
  state.isRedacted
    ? []
    : Array.from(new Set([...failedUpdates(state), ...lastFailure(state)]), (job) => problemOf(job, state));
