/** The calculation of the average hour without any service, so that a reader can check it. */
import { formatPercent, formatQuantity } from '../../format/format.ts';
import { amountText, inCurrency } from './amount-text.ts';
import { AVERAGE_HOUR, averageCost, combined, type Stake } from './cost.ts';
import type { Money } from './money.ts';
import { figureText } from './typed-amount.ts';

export const hourText = (stakes: readonly Stake[], money: Money): string => {
  const { work, sales, fixed } = averageCost(stakes, money);
  const lost = combined(stakes);
  const amount = (value: number) => amountText(value, money.currency);
  if (money.costOfHour > 0 && lost.perHour > money.costOfHour)
    return `You entered ${amount(money.costOfHour)} for an hour, but the fixed amounts of virtual machines alone are ${amount(lost.perHour)}, so they count instead. Lower them under Change all figures to use your figure.`;
  if (money.costOfHour > 0 && work + sales + fixed > 0)
    return 'You entered the cost of an hour. Employees and sales only decide how it is spread over services and the time of day.';
  const wage = inCurrency(figureText(money.hourOfWork, 'amount'), money.currency);
  const stopping = lost.sales < 1 ? ` × ${formatPercent(lost.sales)} that stop` : '';
  const penalties = money.penaltyPerHour * lost.sales;
  const parts = [
    work > 0 &&
      `Work: ${formatQuantity(money.employees, 'employee')} × ${wage} × ${formatPercent(AVERAGE_HOUR.atWork)} at work in an average hour of the week × ${formatPercent(lost.work)} of their work lost = ${amount(work)}.`,
    sales > 0 &&
      `Sales: ${amount(money.salesPerDay * AVERAGE_HOUR.ofDailySales)} in an average hour (weekends sell more)${stopping} × ${money.customersLostPercent} % who do not come back × ${money.marginPercent} % margin = ${amount(sales)}.`,
    penalties > 0 && `Contract penalties: ${amount(penalties)}.`,
    lost.perHour > 0 && `Fixed amounts: ${amount(lost.perHour)}.`,
    money.salesPerDay > 0 && lost.sales === 0 && 'No service of this datacenter takes online sales.',
  ];
  return parts.filter(Boolean).join(' ') || 'No work and no sales depend on these services.';
};
