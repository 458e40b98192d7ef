/** The Overview's current incident, as a line above a list of outages. */
import { useBusinessImpact } from '../../api-hooks/impact.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { incidentSummary } from '../../../simulation/domain/services/impact-text.ts';
import { useClockText } from '../../store/clock.ts';
import './outages.css';

export function IncidentLine() {
  const impact = useBusinessImpact();
  const clock = useClockText();
  if (!impact?.incident) return null;
  const { label, value } = incidentSummary(impact.incident, impact.currency, clock);
  return (
    <p className="outages-note outages-incident">
      {sentences(`${label}: ${value}.`, impact.incident.ending?.cause)}
    </p>
  );
}
