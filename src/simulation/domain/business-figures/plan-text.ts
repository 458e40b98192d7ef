/**
 * The comparison of designs in words, for the console, the stage and the API. Every text compares with one rival
 * design.
 */
import { formatCount, formatDuration } from '../../../lib/format/format.ts';
import { MINUTE, type SimMs } from '../units.ts';
import { amountText, roughText } from './amount-text.ts';
import { workWeekOf } from './work-week.ts';
import { DEFAULT_WORKING_HOURS } from './working-hours.ts';
import { HOUR_ORIGIN_LABELS } from './hour-text.ts';
import { breakEvenAtRate, designIn, type CostPlan, type DesignCost } from './plan.ts';

/** `hour` and `working`: the calculations of `perHour` and of `workingHour`. */
export type PlanText = {
  verdict: string;
  breakEven: string;
  reasons: string[];
  hour: string;
  working: string;
  assumptions: string[];
};

/** Such as `three years`. */
export const termText = ({ years }: Pick<CostPlan, 'years'>): string =>
  `${['three', 'four', 'five'][years - 3]} years`;

/** A verdict on whether a cluster pays is given only if the user or the datacenter file has set the cost of an hour. */
export const hasVerdict = ({ hourFrom }: Pick<CostPlan, 'hourFrom'>): boolean => hourFrom !== 'assumed';

const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Such as `one host costs` or `12 single servers cost`. */
const costs = (design: DesignCost): string => `${design.phrase} ${design.isPlural ? 'cost' : 'costs'}`;

export const minutesText = (ms: SimMs): string => {
  if (ms < MINUTE / 2) return ms === 0 ? 'None' : 'Under 1 min';
  return formatDuration(Math.round(ms / MINUTE) * MINUTE);
};

/** The cluster that the verdict is about, and its rival. */
export const rivalsIn = (plan: CostPlan): [cluster: DesignCost, rival: DesignCost] => {
  const [{ cluster, against }] = plan.breakEvens;
  return [designIn(plan, cluster), designIn(plan, against)];
};

const apart = (difference: number, { currency }: CostPlan): string =>
  `${roughText(Math.abs(difference), currency)} ${difference > 0 ? 'more' : 'less'}`;

const subjectOf = ({ breakEvens }: CostPlan): string =>
  breakEvens[0].cluster === 'open' ? 'The cluster' : 'A cluster';

const verdictOf = (plan: CostPlan): string => {
  const [[{ pays }, other], [own, rival]] = [plan.breakEvens, rivalsIn(plan)];
  if (!hasVerdict(plan))
    return `${capital(costs(own))} ${roughText(own.price, plan.currency)} to buy and run for ${termText(plan)}, ${apart(own.price - rival.price, plan)} than ${rival.phrase}.`;
  const less = (a: DesignCost, b: DesignCost) =>
    `${costs(a)} ${apart(a.total - b.total, plan)} than ${b.phrase} over ${termText(plan)}, expected losses included.`;
  if (other?.pays)
    return `${pays ? 'The cluster pays, but a cheaper one pays more' : 'This cluster does not pay, but a cheaper one does'}: ${less(designIn(plan, other.cluster), rival)}`;
  return pays
    ? `${subjectOf(plan)} pays: ${less(own, rival)}`
    : `${subjectOf(plan)} does not pay: ${less(rival, own)}`;
};

const boughtText = (plan: CostPlan): string => {
  const [own, rival] = rivalsIn(plan);
  const [down, restarts] = (['downtimeMs', 'restartsMs'] as const).map((part) =>
    [own, rival].map((one) => (one[part] === 0 ? 'none' : minutesText(one[part]).toLowerCase())),
  );
  const planned =
    restarts[0] === restarts[1]
      ? ''
      : `, and its planned downtime is ${restarts[0]} instead of ${restarts[1]}`;
  return `${capital(costs(own))} ${apart(plan.breakEvens[0].extraPerYear, plan)} a year to buy and run. The average virtual machine’s unplanned downtime a year is ${down[0]} instead of ${down[1]}${planned}.`;
};

const breakEvenText = (plan: CostPlan): string => {
  const [{ extraPerYear, keptCustomers, perWorkingHour }] = plan.breakEvens;
  const bought = boughtText(plan);
  if (perWorkingHour === null)
    return `${bought} The cluster does not lower the cost of downtime, so ${extraPerYear > keptCustomers ? 'no cost of an hour makes up for its price' : 'there is no break-even'}.`;
  if (perWorkingHour === 0) return `${bought} The cluster is ahead whatever downtime costs.`;
  const threshold = `The cluster is worth its price if a working hour of downtime costs more than ${roughText(perWorkingHour, plan.currency)}`;
  if (hasVerdict(plan))
    return `${bought} ${threshold}; ${HOUR_ORIGIN_LABELS[plan.hourFrom]} is ${amountText(plan.workingHour, plan.currency)}.`;
  return `${bought} ${threshold}. ${plan.workingHour > 0 ? 'What does one cost you?' : 'Give the services users or sales to compare that with your own.'}`;
};

const rivalText = (plan: CostPlan): string => {
  const [{ extraPerYear, keptCustomers, avoidedHours, perWorkingHour }] = plan.breakEvens;
  const amount = (value: number) => amountText(value, plan.currency);
  const rival = `The rival is ${rivalsIn(plan)[1].phrase}: of the designs without a cluster that are compared, it has the highest break-even. A new one with more sites than the cluster is not compared. At your own cost of an hour, another design may be cheaper.`;
  if (!perWorkingHour) return rival;
  const customers =
    Math.abs(keptCustomers) >= 0.5 ? `, less ${amount(keptCustomers)} for customers who stay,` : '';
  return `${rival} The downtime and lost data that the cluster avoids in a year, at any hour and of any service, equal ${Number(avoidedHours.toPrecision(3))} working hours without any virtual machine. The break-even is ${amount(extraPerYear)} a year${customers} divided by these hours.`;
};

const riskText = (plan: CostPlan): string => {
  const [own, rival] = rivalsIn(plan);
  const year = ({ badYear, meanYear }: DesignCost) =>
    `${roughText(badYear, plan.currency)} (on average ${roughText(meanYear, plan.currency)})`;
  const leaving = own.lostCustomers + rival.lostCustomers > 0 ? ', besides customers who leave' : '';
  const { from, to } = plan.workingHours ?? DEFAULT_WORKING_HOURS;
  return `In one year of twenty, failures cost at least ${year(own)} with the cluster, and ${year(rival)} with its rival. A working day without any virtual machine, ${from} to ${to}, costs ${roughText(workWeekOf(plan).hoursPerDay * plan.workingHour, plan.currency)}${leaving}.`;
};

const rangeText = (plan: CostPlan): string | null => {
  const others = [2, 0.5].map((times) => breakEvenAtRate(plan, times));
  if (others.some(({ perWorkingHour }) => !perWorkingHour)) return null;
  const amounts = others.map(({ perWorkingHour }) => roughText(perWorkingHour!, plan.currency));
  if (amounts[0] === amounts[1]) return null;
  const isClose = others.some(({ pays }) => pays !== plan.breakEvens[0].pays);
  const result = isClose ? ', so the result could turn' : ', and the result stays the same';
  return `Failure rates are estimates. With twice or half as many failures, the break-even is ${amounts.join(' or ')} a working hour${hasVerdict(plan) ? result : ''}.`;
};

const assumedText = (plan: CostPlan): string | null =>
  hasVerdict(plan) || plan.workingHour === 0
    ? null
    : `Until you enter your own cost of an hour, all losses are calculated with our assumption of ${amountText(plan.workingHour, plan.currency)} a working hour.`;

export const planText = (plan: CostPlan): Pick<PlanText, 'verdict' | 'breakEven' | 'reasons'> =>
  plan.breakEvens.length === 0
    ? { verdict: '', breakEven: '', reasons: [] }
    : {
        verdict: verdictOf(plan),
        breakEven: breakEvenText(plan),
        reasons: [assumedText, rivalText, riskText, rangeText].flatMap((textOf) => textOf(plan) ?? []),
      };

export const NO_CLUSTER = 'No cluster could be built for these machines.';

/** The verdict in one line for the stage, which has room for 60 characters, or else the break-even. */
export const shortVerdict = (plan: CostPlan): string => {
  if (plan.breakEvens.length === 0) return NO_CLUSTER;
  const [[{ pays, perWorkingHour, extraPerYear }, other], [own, rival]] = [plan.breakEvens, rivalsIn(plan)];
  const subject = subjectOf(plan);
  const even = perWorkingHour ? roughText(perWorkingHour, plan.currency) : null;
  if (!hasVerdict(plan))
    return even
      ? `${subject} breaks even at ${even} a working hour.`
      : `${subject} costs ${apart(extraPerYear, plan)} a year than its rival.`;
  if (pays)
    return `${subject} pays: it saves ${roughText(rival.total - own.total, plan.currency)} in ${termText(plan)}.`;
  if (other?.pays) return 'This cluster does not pay, but a cheaper one does.';
  return `${subject} does not pay${even ? ` below ${even} a working hour` : ''}.`;
};

export const planningProgressText = ({
  played,
  of,
  estimate,
}: {
  played: number;
  of: number;
  estimate?: CostPlan;
}): string =>
  `${estimate ? 'First estimate. ' : ''}${formatCount(played)} of ${formatCount(of)} failures played`;
