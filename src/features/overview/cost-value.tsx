/** The value of the cost figure, which the engine counts while an outage lasts. */
import { useIncidentCost } from '../../client/money.ts';
import { amountText } from '../../domain/money/amount-text.ts';
import { useClockText } from '../../store/clock.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { LinkButton } from '../../ui/link-button.tsx';

export function CostValue({ onOpen }: { onOpen: () => void }) {
  const cost = useIncidentCost(useDatacenter((state) => state));
  const clock = useClockText();
  if (!cost) return <b>–</b>;
  const { total, currency, perHour, from, isComplete } = cost;
  return (
    <>
      {!isComplete && 'at least '}
      <b className={perHour > 0 ? 'overview-error' : undefined}>{amountText(total, currency)}</b>{' '}
      <small>
        {perHour > 0 ? (
          `${amountText(perHour, currency)} more each hour`
        ) : (
          <>
            {total > 0 && `at ${clock(from)}. `}
            <LinkButton onClick={onOpen}>Does a cluster pay?</LinkButton>
          </>
        )}
      </small>
    </>
  );
}
