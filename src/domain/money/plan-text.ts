/** The comparison of designs in words, for the console, the stage and the API. */
import { formatCount, formatDuration } from '../../format/format.ts';
import { MINUTE, type SimMs } from '../units.ts';
import { amountText, roughText } from './amount-text.ts';
import type { DesignKey } from './designs.ts';
import {
  breakEvenAtRate,
  cheapestOf,
  nextDayBreakEven,
  type BreakEven,
  type CostPlan,
  type DesignCost,
} from './plan.ts';

/** `hour`: the calculation of an hour without any service. */
export type PlanText = {
  verdict: string;
  breakEven: string;
  reasons: string[];
  hour: string;
  assumptions: string[];
};

/** Such as `three years`. */
export const termText = ({ years }: Pick<CostPlan, 'years'>): string =>
  `${['three', 'four', 'five'][years - 3]} years`;

export const designIn = ({ designs }: CostPlan, key: DesignKey): DesignCost =>
  designs.find((one) => one.key === key)!;

const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Such as `one host costs` or `12 single servers cost`. */
const costs = (design: DesignCost): string => `${design.phrase} ${design.isPlural ? 'cost' : 'costs'}`;

export const minutesText = (ms: SimMs): string => formatDuration(Math.round(ms / MINUTE) * MINUTE);

const cheapestWithout = ({ designs }: CostPlan): DesignCost =>
  cheapestOf(designs.filter(({ hasCluster }) => !hasCluster));

const verdictOf = (plan: CostPlan): string => {
  const [{ cluster, pays }, other] = plan.breakEvens;
  const [own, without] = [designIn(plan, cluster), cheapestWithout(plan)];
  const less = (a: DesignCost, b: DesignCost, than = 'any design without a cluster') =>
    `${costs(a)} ${roughText(b.total - a.total, plan.currency)} less than ${than} over ${termText(plan)}, downtime included.`;
  const subject = cluster === 'open' ? 'The cluster' : 'A cluster';
  if (other?.pays)
    return `${pays ? 'The cluster pays, but a cheaper one pays more' : 'This cluster does not pay, but a cheaper one does'}: ${less(designIn(plan, other.cluster), without)}`;
  return pays
    ? `${subject} pays: ${less(own, without)}`
    : `${subject} does not pay: ${less(without, own, own.phrase)}`;
};

/** What an hour of downtime must cost for a cluster to pay. */
const thresholdOf = ({ perHour, pays }: BreakEven, currency: string): string =>
  `it pays ${pays ? '' : 'only '}if an hour of downtime costs more than ${roughText(perHour ?? 0, currency)}`;

const breakEvenText = (plan: CostPlan): string => {
  const [first] = plan.breakEvens;
  const { extraPerYear, perHour } = first;
  const [own, without] = [designIn(plan, first.cluster), designIn(plan, first.against)];
  const amount = (value: number) => roughText(value, plan.currency);
  const difference = `${capital(costs(own))} ${amount(Math.abs(extraPerYear))} a year ${extraPerYear > 0 ? 'more' : 'less'} to buy and run than ${without.phrase}`;
  if (perHour === null) return `${difference}, and does not lower the cost of downtime.`;
  if (extraPerYear <= 0) return `${difference}, so it pays whatever downtime costs.`;
  const worth = amount((without.downtime - own.downtime) / plan.years);
  return `${difference} and avoids downtime worth ${worth} a year: ${thresholdOf(first, plan.currency)}, and yours costs ${amountText(plan.perHour, plan.currency)}.`;
};

const cheaperClusterText = (plan: CostPlan): string | null => {
  const other = plan.breakEvens.at(1);
  if (!other) return null;
  const design = designIn(plan, other.cluster);
  const saved = roughText(designIn(plan, 'open').total - design.total, plan.currency);
  const threshold = other.perHour
    ? `. Against ${designIn(plan, other.against).phrase}, ${thresholdOf(other, plan.currency)}`
    : '';
  return `${capital(design.phrase)} could run the same workloads for ${saved} less than ${designIn(plan, 'open').phrase}${threshold}.`;
};

const consolidationText = (plan: CostPlan): string => {
  const servers = designIn(plan, 'servers');
  const cheapest = cheapestOf(plan.designs.filter(({ hasCluster }) => hasCluster));
  const beside = (design: DesignCost) =>
    `${costs(design)} ${roughText(Math.abs(servers.total - design.total), plan.currency)} ${design.total <= servers.total ? 'less' : 'more'}`;
  return `Compared with ${servers.phrase}, ${beside(designIn(plan, 'host'))}, and ${beside(cheapest)}.`;
};

const riskText = (plan: CostPlan): string => {
  const [cluster, against] = (['cluster', 'against'] as const).map((side) =>
    designIn(plan, plan.breakEvens[0][side]),
  );
  const year = ({ badYear, meanYear }: DesignCost) =>
    `${roughText(badYear, plan.currency)} (on average ${roughText(meanYear, plan.currency)})`;
  return `Averages hide the bad year. In one year of twenty, failures cost at least ${year(against)} with ${against.phrase}, and ${year(cluster)} with ${cluster.phrase}. A total outage for a whole working day, 08:30 to 17:30, costs ${roughText(plan.lostDay, plan.currency)}.`;
};

const repairText = (plan: CostPlan): string | null => {
  const [later, [usual]] = [nextDayBreakEven(plan), plan.breakEvens];
  if (!later.perHour || later.perHour === usual.perHour) return null;
  const result =
    later.pays === usual.pays
      ? 'the result stays the same'
      : `the cluster ${later.pays ? 'pays' : 'does not pay'}`;
  return `If failed servers are repaired on the next business day instead of under a four-hour contract, the break-even is ${roughText(later.perHour, plan.currency)} an hour, and ${result}.`;
};

const rangeText = (plan: CostPlan): string | null => {
  const others = [2, 0.5].map((times) => breakEvenAtRate(plan, times));
  if (others.some(({ perHour }) => !perHour)) return null;
  const amounts = others.map(({ perHour }) => roughText(perHour!, plan.currency));
  if (amounts[0] === amounts[1]) return null;
  const isClose = others.some(({ pays }) => pays !== plan.breakEvens[0].pays);
  return `Failure rates are estimates. With twice or half as many failures, the break-even is ${amounts.join(' or ')} an hour, ${isClose ? 'so the result could turn' : 'and the result stays the same'}.`;
};

export const planText = (plan: CostPlan): Omit<PlanText, 'hour' | 'assumptions'> => {
  const reasons = [cheaperClusterText, consolidationText, riskText, repairText, rangeText].flatMap(
    (textOf) => textOf(plan) ?? [],
  );
  return { verdict: verdictOf(plan), breakEven: breakEvenText(plan), reasons };
};

/** The verdict in one line for the stage. */
export const shortVerdict = (plan: CostPlan): string => {
  const [{ cluster, pays, perHour }, other] = plan.breakEvens;
  const subject = cluster === 'open' ? 'The cluster' : 'A cluster';
  const saved = cheapestWithout(plan).total - designIn(plan, cluster).total;
  if (pays) return `${subject} pays: it saves ${roughText(saved, plan.currency)} in ${termText(plan)}.`;
  if (other?.pays) return 'This cluster does not pay, but a cheaper one does.';
  return perHour === null
    ? `${subject} does not pay.`
    : `${subject} does not pay. It would at ${roughText(perHour, plan.currency)} an hour.`;
};

export const progressText = ({
  played,
  of,
  estimate,
}: {
  played: number;
  of: number;
  estimate?: CostPlan;
}): string =>
  `${estimate ? 'First estimate. ' : ''}${formatCount(played)} of ${formatCount(of)} failures played`;
