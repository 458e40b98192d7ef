/** The value of the cost figure, which the engine counts while an outage lasts. */
import { useIncidentCost } from '../../client/impact.ts';
import { amountText } from '../../domain/money/amount-text.ts';
import type { PeriodCost } from '../../domain/money/period-cost.ts';
import { shownIncident } from '../../domain/outages/incidents.ts';
import { useClockText, type ClockText } from '../../store/clock.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { PendingFigure } from './calculating.tsx';

/** The amount is that of all downtime in a period, which begins again with each incident, so the note always names it. */
const noteOf = (cost: PeriodCost, isOpen: boolean, clock: ClockText): string => {
  const { currency, perHour, isGrowing, from, to, recoveryMs, hasOthers } = cost;
  const lasts = isOpen || isGrowing;
  const span = lasts ? `since ${clock(from)}` : `from ${clock(from)} to ${clock(to)}`;
  const period = `${!lasts && perHour > 0 && !hasOthers ? 'only ' : ''}${span}${hasOthers ? ', including other outages' : ''}`;
  if (perHour > 0) return `${period}; now ${amountText(perHour, currency)} an hour`;
  return recoveryMs > 0 && !hasOthers ? `${period}, including recovery` : period;
};

export function CostValue({ onOpen }: { onOpen: () => void }) {
  const { cost, isOutdated } = useIncidentCost();
  const clock = useClockText();
  const incident = useDatacenter(({ incidents }) => shownIncident(incidents));
  if (!cost) return <PendingFigure />;
  const hasLoss = cost.total + cost.perHour > 0;
  return (
    <>
      {!cost.isComplete && 'at least '}
      <b
        aria-busy={isOutdated}
        className={cost.isGrowing ? 'overview-error' : hasLoss ? undefined : 'overview-zero'}
      >
        {amountText(cost.total, cost.currency)}
      </b>{' '}
      <small>
        {(hasLoss || (incident && cost.isComplete)) && (
          <LinkButton onClick={onOpen}>{noteOf(cost, incident?.to === null, clock)}</LinkButton>
        )}
      </small>
    </>
  );
}
