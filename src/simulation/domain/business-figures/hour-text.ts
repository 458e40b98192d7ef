/** The cost of an hour in words, with its calculation, so that a reader can check it. */
import { formatPercent, formatQuantity } from '../../../lib/format/format.ts';
import { amountText, inCurrency } from './amount-text.ts';
import { activityIn, averageCost, combineExposures, workingCost, workLost, type Exposure } from './cost.ts';
import type { HourOrigin, Money } from './money.ts';
import { figureText } from './typed-amount.ts';

const HOURS = {
  average: { costOf: averageCost, words: 'an average hour of the week' },
  working: { costOf: workingCost, words: 'a working hour' },
};

type Kind = keyof typeof HOURS;

const enteredText = (kind: Kind, fixed: number, money: Money): string => {
  const amount = (value: number) => amountText(value, money.currency);
  const [own, entered]: [Kind, number] =
    money.costOfWorkingHour > 0 ? ['working', money.costOfWorkingHour] : ['average', money.costOfHour];
  const enteredText = `You entered ${amount(entered)} for ${HOURS[own].words}`;
  if (fixed > entered)
    return `${enteredText}, but the fixed amounts of virtual machines alone are ${amount(fixed)}, so they count instead. Lower them under Change all figures to use your figure.`;
  const converted = own === kind ? '' : `, which is converted to ${HOURS[kind].words}`;
  return `${enteredText}${converted}. Employees and sales only decide how it is spread over services and the time of day.`;
};

/** Explains the cost of an hour. `directory` is among the `exposures`, and gets a sentence because Setup does not list it. */
export const hourText = (
  kind: Kind,
  exposures: readonly Exposure[],
  money: Money,
  directory?: Exposure,
): string => {
  const [{ costOf, words }, { atWork, ofDailySales }] = [HOURS[kind], activityIn(kind, money)];
  const { total } = costOf(exposures, money);
  const { stated, ...lost } = combineExposures(exposures);
  const { work, sales, fixed, total: calculated } = costOf([lost], money);
  const amount = (value: number) => amountText(value, money.currency);
  if (total === 0)
    return 'No service has users or sales, so downtime has no price until you enter the cost of a working hour.';
  if (money.costOfWorkingHour + money.costOfHour > 0) return enteredText(kind, lost.perHour, money);
  const wage = inCurrency(figureText(money.hourOfWork, 'amount'), money.currency);
  const stopping = lost.sales < 1 ? ` × ${formatPercent(lost.sales, 1)} that stop` : '';
  const penalties = fixed - lost.perHour;
  return [
    stated && `Services with a cost of their own: ${amount(total - calculated)} in ${words}.`,
    work > 0 &&
      `Work: ${formatQuantity(money.employees, 'employee')} × ${wage} × ${formatPercent(atWork, 1)} at work in ${words} × ${formatPercent(workLost(lost, money), 1)} of their work that stops = ${amount(work)}.`,
    directory?.work &&
      `That includes the directory, which alone stops ${formatPercent(workLost(directory, money), 1)}.`,
    sales > 0 &&
      `Sales: ${amount(money.salesPerDay * ofDailySales)} in ${words}${stopping} × ${money.customersLostPercent} % who do not come back × ${money.marginPercent} % margin = ${amount(sales)}.`,
    penalties >= 0.5 && `Contract penalties: ${amount(penalties)}.`,
    lost.perHour > 0 && `Fixed amounts: ${amount(lost.perHour)}.`,
    money.salesPerDay > 0 &&
      lost.sales === 0 &&
      !stated &&
      'No service of this datacenter takes online sales.',
  ]
    .filter(Boolean)
    .join(' ');
};

export const HOUR_ORIGIN_LABELS: Record<HourOrigin, string> = {
  entered: 'your figure',
  company: 'this company’s figure',
  assumed: 'our assumption',
};

/** Says where the amount of a working hour comes from. It is "entered" only if the user typed this very amount. */
export const hourOriginText = (
  workingHour: number,
  hourFrom: HourOrigin,
  { costOfWorkingHour }: { costOfWorkingHour: number },
) => {
  if (hourFrom !== 'entered') return 'assumed';
  return Math.abs(workingHour - costOfWorkingHour) < 1 ? 'entered' : 'calculated';
};

/** The working hour in use, with its calculation. */
export const workingHourText = (plan: {
  workingHour: number;
  currency: string;
  hourFrom: HourOrigin;
  working: string;
}): string =>
  `A working hour without any virtual machine costs ${amountText(plan.workingHour, plan.currency)} (${HOUR_ORIGIN_LABELS[plan.hourFrom]}). ${plan.working}`;
