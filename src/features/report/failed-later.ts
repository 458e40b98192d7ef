/** A period ends with its last outage, but a job that was running then can still fail, and other faults can follow. */
import { jobLabel } from '../../domain/actions.ts';
import { causeOf } from '../../domain/outages/causes.ts';
import type { Moment, Period } from '../../domain/outages/report.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';

const MOST_JOBS = 2;
const MOST_FAULTS = 3;

export const failedLater = ({ to }: Period, { jobs }: Pick<Tables, 'jobs'>): Moment[] =>
  [...jobs.values()]
    .filter(({ state, startedAt, endedAt }) => state === 'failed' && startedAt <= to && endedAt! > to)
    .slice(0, MOST_JOBS)
    .map(({ kind, endedAt }) => ({
      at: endedAt!,
      text: `After the period, the job "${jobLabel(kind)}" failed`,
    }));

/** Those that are still in effect. Without them, a reader would take the end of the period for the present. */
export const laterFaults = (
  { to }: Period,
  { tables, facts }: Pick<DatacenterState, 'tables' | 'facts'>,
): Moment[] =>
  [...tables.faults.values()]
    .flatMap(({ because }) => facts.find(({ id, at }) => id === because && at > to) ?? [])
    .slice(0, MOST_FAULTS)
    .map((fact) => ({ at: fact.at, text: `After the period, ${causeOf([fact], nameOfIn(tables))!.text}` }));
