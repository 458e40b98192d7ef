/** A period ends with its last outage, but a job that was running then can still fail, and other faults can follow. */
import { jobLabel } from '../../domain/actions.ts';
import { FACTS } from '../../domain/facts.ts';
import type { Moment, Period } from '../../domain/outages/report.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';

const MOST_JOBS = 2;

export const failedLater = ({ to }: Period, { jobs }: Pick<Tables, 'jobs'>): Moment[] =>
  [...jobs.values()]
    .filter(({ state, startedAt, endedAt }) => state === 'failed' && startedAt <= to && endedAt! > to)
    .slice(0, MOST_JOBS)
    .map(({ kind, endedAt }) => ({
      at: endedAt!,
      text: `After the period, the job "${jobLabel(kind)}" failed`,
    }));

/** Unless it is told so, a reader takes the end of the period for the present. Old events are dropped. */
export const hasSequel = ({ to }: Period, facts: DatacenterState['facts']): boolean =>
  facts.some(({ kind, at }, i) => at > to && (i === 0 || FACTS[kind].area === 'order'));
