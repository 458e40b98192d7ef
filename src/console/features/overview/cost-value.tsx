/** The value of the cost figure: what the incident has cost in its time, and what an hour costs now. */
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { isWaiting, type BusinessImpact } from '../../../simulation/domain/services/business-impact.ts';
import { incidentLengthText } from '../../../simulation/domain/services/impact-text.ts';
import { useClockText } from '../../store/clock.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { PendingFigure } from './calculating.tsx';

/** The color of a loss in progress: amber while work is only slow. */
export const lossTone = ({ hindered }: BusinessImpact): 'warning' | 'error' =>
  hindered.length > 0 && !hindered.some(isWaiting) ? 'warning' : 'error';

const noteOf = ({ perHour, totalPerHour, currency, incident }: BusinessImpact): string => {
  if (perHour > 0)
    return `now ${amountText(perHour, currency)} of ${amountText(totalPerHour, currency)} an hour`;
  return incident?.to === null ? 'this incident' : 'last incident';
};

export function CostValue({ impact, onOpen }: { impact: BusinessImpact | undefined; onOpen: () => void }) {
  const clock = useClockText();
  if (!impact) return <PendingFigure />;
  const { incident, perHour, currency } = impact;
  const { cost = 0, isComplete = true } = incident ?? {};
  const period =
    incident && `From ${clock(incident.from)} to ${incident.to === null ? 'now' : clock(incident.to)}`;
  return (
    <>
      <span className="overview-amount" data-may-cut>
        {!isComplete && cost !== null && 'at least '}
        <b className={perHour > 0 ? `overview-${lossTone(impact)}` : cost ? undefined : 'overview-zero'}>
          {cost === null ? 'No price' : amountText(cost, currency)}
        </b>{' '}
        {incident && cost !== null && (
          <span className="overview-if-wide">in {incidentLengthText(incident)}</span>
        )}
      </span>{' '}
      <small title={period ?? undefined}>
        {(incident !== null || perHour > 0) && <LinkButton onClick={onOpen}>{noteOf(impact)}</LinkButton>}
      </small>
    </>
  );
}
