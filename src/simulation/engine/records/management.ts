/** Factories for job and fault records. */
import type { ActiveFault, Job, JobStep } from '../../domain/records/management.ts';
import type { RecordInput } from '../../domain/records/record-input.ts';

export const newJob = (input: RecordInput<Job, 'id' | 'kind' | 'startedAt' | 'steps' | 'because'>): Job => ({
  id: input.id,
  kind: input.kind,
  vm: input.vm ?? null,
  group: input.group ?? null,
  guestCluster: input.guestCluster ?? null,
  host: input.host ?? null,
  cluster: input.cluster ?? null,
  lun: input.lun ?? null,
  subject: input.subject ?? null,
  target: input.target ?? null,
  state: input.state ?? 'running',
  startedAt: input.startedAt,
  endedAt: input.endedAt ?? null,
  steps: input.steps,
  error: input.error ?? null,
  because: input.because,
  migration: input.migration ?? null,
  forecast: input.forecast ?? null,
  proTipId: input.proTipId ?? null,
  tipWork: input.tipWork ?? null,
  queue: input.queue ?? undefined,
});

export const newStep = (input: RecordInput<JobStep, 'name'>): JobStep => ({
  name: input.name,
  state: input.state ?? 'waiting',
  since: input.since ?? null,
  endedAt: input.endedAt ?? null,
});

export const newFault = (
  input: RecordInput<ActiveFault, 'id' | 'fault' | 'since' | 'because'>,
): ActiveFault => ({
  id: input.id,
  fault: input.fault,
  since: input.since,
  because: input.because,
  attack: input.attack ?? undefined,
  work: input.work ?? undefined,
});
