/** Loads the incident that the console shows, with its cause, services and cost. */
import { useLive, type Moment } from './live.ts';

/** Undefined until it is known, and null before the first. */
export const useCurrentIncident = (moment: Moment) =>
  useLive('currentIncident', moment, {
    hasAged: ({ incident }) => incident !== null && (incident.to === null || incident.cost.isGrowing),
  }).data?.incident;
