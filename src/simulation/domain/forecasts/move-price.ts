/** What a move means for people. It is longer than the downtime of a machine, because they must reconnect. */
import { formatDuration } from '../../../lib/format/format.ts';
import { aboutText } from '../diagnosis/way-back-text.ts';
import { amountText } from '../business-figures/amount-text.ts';
import type { SimMs } from '../units.ts';

export type MovePrice = {
  /** The time in which people cannot work normally because of the move; null if it does not end automatically. */
  waitMs: SimMs | null;
  /** In all, or for each hour of a wait that does not end. Null if nothing with a cost is affected. */
  cost: number | null;
  currency: string;
};

/** The price is calculated only on request, because that plays the datacenter twice more. */
export type WithPrice = { price?: MovePrice | undefined };

/** How long people wait from the start of a failover; null if some keep waiting. It is calculated only for dialogs. */
export type WithWait = { waitMs?: SimMs | null | undefined };

/** Rounds as the button of the failover does. Empty without a wait that ends. */
export const remainingWaitText = ({ waitMs }: WithWait): string =>
  waitMs ? `Everyone works again ${aboutText(waitMs)} after the failover begins.` : '';

export const priceText = ({ waitMs, cost, currency }: MovePrice, isMinimum = false): string => {
  if (waitMs === 0) return 'The users of services do not have to wait.';
  const amount =
    cost !== null && cost >= 0.5
      ? `, which costs ${isMinimum ? 'at least' : 'about'} ${amountText(cost, currency)}`
      : '';
  return waitMs === null
    ? `People cannot work normally afterward${amount && `${amount} an hour`}.`
    : `People wait about ${formatDuration(waitMs)}${amount}.`;
};
