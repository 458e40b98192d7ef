/** The period that the headline is about. Its result stays until the next action. */
import type { IncidentPeriod } from '../../../simulation/domain/services/business-impact.ts';
import { SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { lastActionIn } from '../../store/window/film.ts';
import { outageOf, type CurrentOutage } from '../outages/outage.ts';
import type { HeadlineContext } from './situation.ts';

/** A drill hides the faults that would end a result, so there it stays only this long. */
const IN_DRILLS_MS = 10 * SECOND;

/** The store may have dropped the last action. Its oldest event then stands for it. */
const lastActionOrOldest = (state: DatacenterState) => lastActionIn(state) ?? state.events.at(0);

/** Whether nothing was done after an instant. A repair at that instant is what ended the wait. */
const isLastNews = (at: SimMs, { state, film }: HeadlineContext): boolean => {
  if (state.isRedacted) return state.at - at < IN_DRILLS_MS;
  // The steps of a plan are one action.
  if (film && film.from < at) return true;
  const action = lastActionOrOldest(state);
  return !action || action.at < at || (action.at === at && action.kind === 'faultHealed');
};

/** Returns the incident that lasts, or that has ended since the last action. */
export const incidentIn = (situation: HeadlineContext): IncidentPeriod | null => {
  const incident = situation.impact?.incident;
  return incident && (incident.to === null || isLastNews(incident.to, situation)) ? incident : null;
};

/** Returns the failure whose machines are back, if that happened in the incident or since the last action. */
export const endedIn = (situation: HeadlineContext): CurrentOutage | null => {
  const { state } = situation;
  const ended = situation.outage ?? outageOf(state, Infinity);
  if (!ended?.hit.length || ended.overAt === null) return null;
  const isInIncident = !state.isRedacted && ended.overAt > (incidentIn(situation)?.from ?? Infinity);
  return isInIncident || isLastNews(ended.overAt, situation) ? ended : null;
};

/** Returns the start of the period: the last action, or the incident or failure that reaches beyond it. */
export const sinceOf = (situation: HeadlineContext): SimMs => {
  const { state, outage, film } = situation;
  const failure = outage?.overAt === null && outage.hit.length > 0 ? outage : endedIn(situation);
  const actionAt = state.isRedacted
    ? state.at - IN_DRILLS_MS
    : (film?.from ?? lastActionOrOldest(state)?.at ?? 0);
  return Math.min(actionAt, incidentIn(situation)?.from ?? failure?.since ?? Infinity);
};
