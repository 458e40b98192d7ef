/** The value of the cost figure, which the engine counts while an outage lasts. */
import { useLiveCost } from '../../client/money.ts';
import { amountText, NOT_PRICED } from '../../domain/money/amount-text.ts';
import type { PeriodCost } from '../../domain/money/period-cost.ts';
import { shownIncident } from '../../domain/outages/incidents.ts';
import { useClockText, type ClockText } from '../../store/clock.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { LinkButton } from '../../ui/link-button.tsx';

/** The amount is that of all downtime in a period, so the note names the period and no outage. */
const noteOf = (cost: PeriodCost, isOpen: boolean, clock: ClockText): string => {
  const { total, currency, perHour, isGrowing, from, to, recoveryMs } = cost;
  const rate = amountText(perHour, currency);
  if (isGrowing) return recoveryMs > 0 ? 'services are still recovering' : `${rate} more each hour`;
  const period = isOpen ? `since ${clock(from)}` : `from ${clock(from)} to ${clock(to)}`;
  if (perHour > 0) return `${period}; now ${rate} an hour`;
  if (total === 0) return `${NOT_PRICED} ${period}`;
  if (isOpen) return `all downtime ${period}`;
  return recoveryMs > 0 ? `${period}, including recovery` : period;
};

export function CostValue({ onOpen }: { onOpen: () => void }) {
  const { data: cost, isOutdated } = useLiveCost(useDatacenter((state) => state));
  const clock = useClockText();
  const incident = useDatacenter(({ incidents }) => shownIncident(incidents));
  const hasLoss = cost !== undefined && cost.total + cost.perHour > 0;
  return (
    <>
      {cost?.isComplete === false && 'at least '}
      <b
        aria-busy={isOutdated}
        className={cost?.isGrowing ? 'overview-error' : hasLoss ? undefined : 'overview-zero'}
      >
        {cost ? amountText(cost.total, cost.currency) : '–'}
      </b>{' '}
      <small style={{ visibility: isOutdated ? 'hidden' : undefined }}>
        {cost && (hasLoss || (incident && cost.isComplete)) && (
          <LinkButton onClick={onOpen}>{noteOf(cost, incident?.to === null, clock)}</LinkButton>
        )}
      </small>
    </>
  );
}
