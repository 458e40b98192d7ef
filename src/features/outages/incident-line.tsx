/** The incident of the Overview, above a list of what it interrupted. */
import { useCurrentIncident } from '../../client/incident.ts';
import { incidentText } from '../../domain/outages/incident-text.ts';
import { useClockText } from '../../store/clock.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import './outages.css';

export function IncidentLine() {
  const incident = useCurrentIncident(useDatacenter((state) => state));
  const clock = useClockText();
  return incident ? <p className="outages-note outages-incident">{incidentText(incident, clock)}</p> : null;
}
