/** Customers who leave after a long outage of the services that take sales. The rule is our own assumption. */
import { DAY, HOUR, type SimMs } from '../units.ts';
import { averageCostOf, type LossInterval } from './cost.ts';
import type { Money } from './money.ts';

/** `lateMs`: how long all sales were lost after customers ran out of patience. */
export const churnCost = (lateMs: SimMs, { customersValue, leavingPercent }: Money): number =>
  customersValue * Math.min(1, ((leavingPercent / 100) * lateMs) / DAY);

/**
 * Returns `lateMs` for losses whose causes began at `since`. If only a share of sales stops, that share of the time
 * counts.
 */
export const lateMsOf = (
  losses: readonly (LossInterval & { since: SimMs })[],
  money: Money,
  startsAt: string,
): SimMs => {
  const late = losses.map((loss) => ({
    ...loss,
    perHour: 0,
    from: Math.max(loss.from, loss.since + money.patienceHours * HOUR),
  }));
  // Penalties follow the share of sales at any hour, so a penalty of 1 a millisecond measures the time.
  return averageCostOf(late, { ...money, penaltyPerHour: HOUR }, startsAt).fixed;
};
