/** New jobs and faults. */
import type { ActiveFault, Job, JobStep } from '../../domain/records/management.ts';
import type { Given } from '../../domain/records/given.ts';

export const newJob = (given: Given<Job, 'id' | 'kind' | 'startedAt' | 'steps' | 'because'>): Job => ({
  id: given.id,
  kind: given.kind,
  vm: given.vm ?? null,
  group: given.group ?? null,
  guestCluster: given.guestCluster ?? null,
  host: given.host ?? null,
  cluster: given.cluster ?? null,
  lun: given.lun ?? null,
  subject: given.subject ?? null,
  target: given.target ?? null,
  state: given.state ?? 'running',
  startedAt: given.startedAt,
  endedAt: given.endedAt ?? null,
  steps: given.steps,
  error: given.error ?? null,
  because: given.because,
  migration: given.migration ?? null,
  forecast: given.forecast ?? null,
  proTipId: given.proTipId ?? null,
  tipWork: given.tipWork ?? null,
});

export const newStep = (given: Given<JobStep, 'name'>): JobStep => ({
  name: given.name,
  state: given.state ?? 'waiting',
  since: given.since ?? null,
  endedAt: given.endedAt ?? null,
});

export const newFault = (given: Given<ActiveFault, 'id' | 'fault' | 'since' | 'because'>): ActiveFault => ({
  id: given.id,
  fault: given.fault,
  since: given.since,
  because: given.because,
});
