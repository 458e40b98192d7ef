/** The value of the cost figure, which the engine counts while an outage lasts. */
import { useLiveCost } from '../../client/money.ts';
import { amountText, NOT_PRICED } from '../../domain/money/amount-text.ts';
import type { PeriodCost } from '../../domain/money/period-cost.ts';
import { shownIncident } from '../../domain/outages/incidents.ts';
import { formatDuration } from '../../format/format.ts';
import { useClockText, type ClockText } from '../../store/clock.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { LinkButton } from '../../ui/link-button.tsx';

const noteOf = ({ currency, perHour, isGrowing, from, recoveryMs }: PeriodCost, clock: ClockText): string => {
  const rate = amountText(perHour, currency);
  if (isGrowing) return recoveryMs > 0 ? 'services are still recovering' : `${rate} more each hour`;
  if (perHour > 0) return `other trouble costs ${rate} an hour`;
  return recoveryMs > 0
    ? `with ${formatDuration(recoveryMs)} of recovery`
    : `in the outage of ${clock(from)}`;
};

export function CostValue({ onOpen }: { onOpen: () => void }) {
  const { data: cost, isOutdated } = useLiveCost(useDatacenter((state) => state));
  const clock = useClockText();
  const hasIncident = useDatacenter(({ incidents }) => shownIncident(incidents) !== null);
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
        {cost && (hasLoss || (hasIncident && cost.isComplete)) && (
          <LinkButton onClick={onOpen}>{hasLoss ? noteOf(cost, clock) : NOT_PRICED}</LinkButton>
        )}
      </small>
    </>
  );
}
