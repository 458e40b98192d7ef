/** Jobs and their steps. */
import { jobLabel } from '../../../simulation/domain/actions/job-labels.ts';
import { guidOf } from '../../../simulation/domain/text/guid.ts';
import type { Connection } from '../../connection/connection.ts';
import { objectType } from '../../connection/definitions.ts';
import { failureOf } from '../../connection/jobs.ts';
import type { RecordRef, ApiRecord } from '../../connection/records.ts';
import type { PsObject } from '../../language/object-type.ts';
import { readings } from '../inventory.ts';
import { simulatedDateAt, from, MODULE, standsFor } from './properties.ts';

type Job = ApiRecord<'jobs'>;

const STATES = {
  waiting: 'NotStarted',
  running: 'Running',
  completed: 'Completed',
  failed: 'Failed',
  canceled: 'Canceled',
};

/** Returns a job's progress, counting only completed steps. */
const percentOf = ({ state, steps }: Job): number =>
  state === 'completed'
    ? 100
    : Math.floor((100 * steps.filter((step) => step.state === 'completed').length) / steps.length);

/** The name of the object that a job changes; null if that no longer exists. */
async function resultName(job: Job, c: Connection): Promise<string | null> {
  if (job.vm) return (await readings(c)).find(({ id }) => id === job.vm)?.name ?? job.subject;
  const places = [
    ['groups', job.group],
    ['guestClusters', job.guestCluster],
    ['hosts', job.host],
    ['clusters', job.cluster],
    ['luns', job.lun],
  ] as const;
  const [kind, id] = places.find((place) => place[1] !== null) ?? [];
  return (kind && (await c.list(kind)).find((one) => one.id === id)?.name) ?? job.subject;
}

const ErrorInfo = objectType<string>({
  name: 'Microsoft.VirtualManager.Utils.ErrorInfo',
  text: (problem) => problem,
  properties: { Problem: (problem) => problem },
});

type StepData = { job: RecordRef<'jobs'>; position: number; name: string };

export const Step = objectType<StepData>({
  name: 'Microsoft.SystemCenter.VirtualMachineManager.Step',
  module: MODULE,
  text: ({ name }) => name,
  properties: from(async (c, { job, position }: StepData) => (await c.record(job)).steps[position], {
    Name: ({ name }) => name,
    Status: ({ state }) => STATES[state],
    StartTime: ({ since }, c) => simulatedDateAt(c, since),
    EndTime: ({ endedAt }, c) => simulatedDateAt(c, endedAt),
    Children: () => [],
  }),
});

export const jobStepObjects = (c: Connection, job: Job): PsObject[] =>
  job.steps.map(({ name }, position) => Step.of({ job: c.ref('jobs', job), position, name }));

export const Task = objectType<RecordRef<'jobs'> & { label: string }>({
  name: 'Microsoft.SystemCenter.VirtualMachineManager.Task',
  module: MODULE,
  ...standsFor('jobs'),
  text: ({ label }) => label,
  properties: from((c, ref: RecordRef<'jobs'>) => c.record(ref), {
    Name: ({ kind }) => jobLabel(kind),
    Status: ({ state }) => STATES[state],
    StatusString: ({ state }) => STATES[state],
    // The property's name in PowerShell's own jobs, which -AsJob returns.
    State: ({ state }) => STATES[state],
    Progress: (job) => `${percentOf(job)} %`,
    ProgressValue: percentOf,
    ResultName: resultName,
    StartTime: ({ startedAt }, c) => simulatedDateAt(c, startedAt),
    EndTime: ({ endedAt }, c) => simulatedDateAt(c, endedAt),
    IsCompleted: ({ state }) => state !== 'running',
    ErrorInfo: async (job, c) => {
      const problem = await failureOf(c, job);
      return problem === null ? null : ErrorInfo.of(problem);
    },
    Steps: (job, c) => jobStepObjects(c, job),
    CurrentStep: (job, c) => jobStepObjects(c, job).find((_, i) => job.steps[i].state === 'running') ?? null,
    PROTipID: ({ proTipId }) => proTipId && guidOf(proTipId),
    ID: ({ id }) => guidOf(id),
  }),
  list: ['Name', 'Status', 'Progress', 'ResultName', 'StartTime', 'EndTime', 'ErrorInfo', 'ID'],
});

export const taskOf = (c: Connection, job: Job): PsObject =>
  Task.of({ ...c.ref('jobs', job), label: jobLabel(job.kind) });
