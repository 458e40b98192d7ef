/** The periods that a report can cover: incidents, and any two times that the user enters. */
import { timeText } from '../../domain/text/clock-text.ts';
import type { Incident, ListedIncident } from '../../domain/outages/incidents.ts';
import type { Period } from '../../domain/outages/report.ts';
import { SECOND, type SimMs } from '../../domain/units.ts';
import { dateText } from '../../store/clock.ts';

export type IncidentPeriod = Period & Omit<ListedIncident, 'to'>;

export const periodOf = (incident: ListedIncident, now: SimMs): IncidentPeriod => ({
  ...incident,
  to: incident.to ?? now,
});

/** Returns the incident of the outage that began at `wanted`, and without one the incident that the window shows. */
export const firstChoice = (
  incidents: readonly IncidentPeriod[],
  wanted: SimMs | undefined,
  shown: Incident | null,
): IncidentPeriod | undefined => {
  const from = wanted ?? shown?.longest.from;
  const having = incidents.filter(({ outagesFrom }) => from !== undefined && outagesFrom.includes(from));
  // A failure and planned downtime can begin in the same instant.
  return having.find(({ planned }) => planned === (wanted === undefined && shown?.planned)) ?? having[0];
};

/** The values of two `datetime-local` fields. */
export type Entered = { from: string; to: string };
export type Choice = IncidentPeriod | Period | { entered: Entered };
export type Clock = { startsAt: string; now: SimMs };
export type PeriodProblem = { field: keyof Entered; text: string };

export const stampOf = (startsAt: string, at: SimMs): string =>
  `${dateText(startsAt, at)} ${timeText(startsAt, at)}`;

export const enteredOf = ({ from, to }: Period, startsAt: string): Entered => ({
  from: stampOf(startsAt, from).replace(' ', 'T'),
  to: stampOf(startsAt, to).replace(' ', 'T'),
});

/** The second that is entered as the end is included. */
export const readPeriod = (entered: Entered, { startsAt, now }: Clock): Period | PeriodProblem => {
  const instantOf = (text: string) => Date.parse(`${text}Z`) - Date.parse(`${startsAt}Z`);
  const period = { from: instantOf(entered.from), to: instantOf(entered.to) };
  const next = `Enter a time from ${stampOf(startsAt, 0)} to ${stampOf(startsAt, now)}.`;
  for (const [field, label] of [
    ['from', 'From'],
    ['to', 'To'],
  ] as const) {
    const at = period[field];
    if (Number.isNaN(at)) return { field, text: `${label}: The date or time is incomplete. ${next}` };
    if (at < 0 || at > now) return { field, text: `${label}: This time is outside the history. ${next}` };
  }
  if (period.to < period.from)
    return { field: 'to', text: 'To: The period ends before it begins. Enter a later time.' };
  return { from: period.from, to: Math.min(now, period.to + SECOND - 1) };
};
