/** Groups outages into incidents, for reports and for the cost of downtime. */
import type { Period } from './report.ts';
import { MINUTE, type SimMs } from '../units.ts';

/**
 * Joins outages that are less than a minute apart, and returns the newest incident first, each with the fields of its first
 * outage. An outage without an end attracts no later ones, or one stopped virtual machine would make a single incident of
 * everything.
 */
export const incidentsOf = <Outage extends { from: SimMs; to: SimMs | null }>(
  outages: readonly Outage[],
  now: SimMs,
): (Omit<Outage, 'to'> & Period)[] => {
  const incidents: (Omit<Outage, 'to'> & Period)[] = [];
  let quietFrom = -Infinity;
  for (const outage of outages.toSorted((a, b) => a.from - b.from)) {
    const { from, to } = outage;
    if (from >= quietFrom + MINUTE) incidents.push({ ...outage, from, to: from });
    const incident: Period = incidents.at(-1)!;
    incident.to = Math.max(incident.to, to ?? now);
    quietFrom = Math.max(quietFrom, to ?? from);
  }
  return incidents.toReversed();
};
