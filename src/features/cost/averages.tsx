/** The fold Averages: the balance of downtime against price, for a cluster beside hosts without one. */
import { amountText, roughText } from '../../domain/money/amount-text.ts';
import { workingHourText } from '../../domain/money/hour-text.ts';
import { minutesText, type PlanText } from '../../domain/money/plan-text.ts';
import { breakEvenBetween, designIn, type CostPlan, type DesignCost } from '../../domain/money/plan.ts';
import { sumOf } from '../../format/numbers.ts';
import { FigureTable } from './figure-table.tsx';

type Pair = [cluster: DesignCost, without: DesignCost];

/** The open datacenter is always one of the two. */
const pairIn = (plan: CostPlan): Pair => {
  const [open] = plan.designs;
  return open.hasCluster
    ? [open, designIn(plan, 'host')]
    : [designIn(plan, plan.breakEvens[0].cluster), open];
};

const ofDisasters = ({ failures }: DesignCost): number =>
  Math.round(
    sumOf(failures, ({ name, loss }) => (name === 'siteDestroyed' || name === 'allSites' ? loss : 0)),
  );

const breakEvenText = (pair: Pair, plan: CostPlan): string => {
  const { extraPerYear, avoidedHours, keptCustomers, perWorkingHour } = breakEvenBetween(...pair, plan);
  const amount = (value: number) => roughText(Math.abs(value), plan.currency);
  const price = `Bought new, the cluster costs ${amount(extraPerYear)} a year ${extraPerYear < 0 ? 'less' : 'more'}`;
  if (perWorkingHour === null)
    return `${price}, and avoids no downtime in the average year. There is no break-even.`;
  const customers =
    Math.abs(keptCustomers) < 1
      ? ''
      : ` It also ${keptCustomers > 0 ? 'keeps' : 'loses'} customers worth ${amount(keptCustomers)}.`;
  const even =
    perWorkingHour === 0
      ? 'It is ahead at any cost of an hour'
      : `Break-even: ${amount(perWorkingHour)} a working hour`;
  return `${price}, and avoids losses that equal ${Number(avoidedHours.toPrecision(3))} working hours.${customers} ${even}.`;
};

export function Averages({ plan }: { plan: CostPlan & PlanText }) {
  const pair = pairIn(plan);
  const amount = (value: number) => amountText(value, plan.currency);
  const row = (label: string, textOf: (design: DesignCost) => string) => ({ label, cells: pair.map(textOf) });
  const rows = [
    row('Unplanned downtime per virtual machine', ({ downtimeMs }) => minutesText(downtimeMs)),
    row('Downtime for patching', ({ restartsMs }) => minutesText(restartsMs)),
    row('Loss from ordinary failures', (design) => amount(design.meanYear - ofDisasters(design))),
    row('Loss from rare disasters', (design) => amount(ofDisasters(design))),
    row('Loss from patching', ({ restarts }) => amount(restarts / plan.years)),
  ];
  return (
    <>
      <FigureTable title="In the average year" heads={pair.map(({ name }) => name)} rows={rows} />
      <p>{breakEvenText(pair, plan)}</p>
      <p className="cost-assumed">{workingHourText(plan)}</p>
    </>
  );
}
