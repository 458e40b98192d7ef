/** The collapsible section Averages, which weighs downtime against price for a cluster and for unclustered hosts. */
import { amountText, roughText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { workingHourText } from '../../../simulation/domain/business-figures/hour-text.ts';
import { minutesText, type PlanText } from '../../../simulation/domain/business-figures/plan-text.ts';
import {
  breakEvenBetween,
  type CostPlan,
  type DesignCost,
} from '../../../simulation/domain/business-figures/plan.ts';
import { referenceIn } from '../model/recommend.ts';
import type { DesignCandidate } from '../model/table.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { FigureTable } from './figure-table.tsx';
import { withHourCost, type ComparedDesigns } from './compared.ts';
import { WithAverages, type PlayAverages } from './with-averages.tsx';

type Pair = [cluster: DesignCost, without: DesignCost];

const ofDisasters = ({ failures }: DesignCost): number =>
  Math.round(
    sumOf(failures, ({ name, loss }) => (name === 'siteDestroyed' || name === 'allSites' ? loss : 0)),
  );

const lacksCopy = ({ failures }: DesignCost): boolean => failures.some((it) => it.lacksCopy);

const breakEvenText = (pair: Pair, plan: CostPlan): string => {
  const { extraPerYear, avoidedHours, keptCustomers, perWorkingHour } = breakEvenBetween(...pair, plan);
  const amount = (value: number) => roughText(Math.abs(value), plan.currency);
  const price = `The cluster costs ${amount(extraPerYear)} a year ${extraPerYear < 0 ? 'less' : 'more'}`;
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

function Balance({ pair, plan }: { pair: Pair; plan: CostPlan & PlanText }) {
  const amount = (value: number) => amountText(value, plan.currency);
  const row = (label: string, textOf: (design: DesignCost) => string) => ({ label, cells: pair.map(textOf) });
  const rows = [
    row('Price, bought new', ({ price }) => amount(price / plan.years)),
    row('Unplanned downtime per virtual machine', ({ downtimeMs }) => minutesText(downtimeMs)),
    row('Downtime for patching', ({ restartsMs }) => minutesText(restartsMs)),
    ...(plan.workingHour > 0
      ? [
          row('Loss from ordinary failures', (design) => amount(design.meanYear - ofDisasters(design))),
          row('Loss from rare disasters', (design) =>
            lacksCopy(design) ? 'No copy, no price' : amount(ofDisasters(design)),
          ),
          row('Loss from patching', ({ restarts }) => amount(restarts / plan.years)),
        ]
      : []),
  ];
  return (
    <>
      <FigureTable title="In the average year" heads={pair.map(({ name }) => name)} rows={rows} />
      <p>
        {breakEvenText(pair, plan)}
        {pair.some(lacksCopy) &&
          ' Data that no backup store has would be lost for good. No amount includes that.'}
      </p>
      <p className="cost-assumed">
        {plan.workingHour > 0
          ? workingHourText(plan)
          : 'No service has a cost, so all downtime counts as office work.'}
      </p>
    </>
  );
}

const asInTable = ({ name, bills }: DesignCandidate, { designs: [own] }: CostPlan): DesignCost => ({
  ...own,
  name,
  price: bills.bought.total,
});

/**
 * Compares the open datacenter with the cheapest new design of the opposite kind: with a cluster if it has none, and
 * vice versa.
 */
export function Averages({ run: { decision, money }, play }: { run: ComparedDesigns; play: PlayAverages }) {
  const open = referenceIn(decision).design;
  const other = [...decision.all, ...decision.excluded]
    .map(({ design }) => design)
    .filter(
      ({ source, hasCluster }) => source.kind === 'new' && !source.reuses && hasCluster !== open.hasCluster,
    )
    .toSorted((a, b) => a.bills.bought.total - b.bills.bought.total)
    .at(0);
  if (!other) return <p>No design could be built to compare this datacenter with.</p>;
  const sourceOf = ({ source }: DesignCandidate) =>
    source.kind === 'new' ? { ...source, scenario: withHourCost(source.scenario, money) } : undefined;
  const pairOf = (own: DesignCost, its: DesignCost): Pair => (open.hasCluster ? [own, its] : [its, own]);
  return (
    <WithAverages play={play} source={sourceOf(open)}>
      {(plan) => (
        <WithAverages play={play} source={sourceOf(other)}>
          {(its) => <Balance pair={pairOf(asInTable(open, plan), asInTable(other, its))} plan={plan} />}
        </WithAverages>
      )}
    </WithAverages>
  );
}
