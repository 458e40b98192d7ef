/** The collapsible section Averages, which weighs downtime against price for a cluster and for unclustered hosts. */
import { useQuery } from '@tanstack/react-query';
import { amountText, roughText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { workingHourText } from '../../../simulation/domain/business-figures/hour-text.ts';
import { minutesText, type PlanText } from '../../../simulation/domain/business-figures/plan-text.ts';
import {
  breakEvenBetween,
  type CostPlan,
  type DesignCost,
} from '../../../simulation/domain/business-figures/plan.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { FigureTable } from './figure-table.tsx';
import { WithAverages, type PlayAverages } from './with-averages.tsx';
import type { AveragedDesign } from '../model/option.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { useClient } from '../../../console/api-hooks/client.tsx';
import { useDatacenter } from '../../../console/store/hooks.tsx';
import { DESIGN } from '../../../console/api-hooks/basis.ts';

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
    ...(plan.workingHour > 0
      ? [
          row('Loss from ordinary failures and restarts', (design) =>
            amount(design.meanYear - ofDisasters(design) + design.restarts / plan.years),
          ),
          row('Loss from rare disasters', (design) =>
            lacksCopy(design) ? 'No copy, no price' : amount(ofDisasters(design)),
          ),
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

const asCompared = ({ name, price }: AveragedDesign, { designs: [own] }: CostPlan): DesignCost => ({
  ...own,
  name,
  price,
});

export type AveragesTools = {
  play: PlayAverages;
  pairOf: (setup: Scenario) => Promise<[AveragedDesign, AveragedDesign] | null>;
};

export function Averages({ setup, play, pairOf }: AveragesTools & { setup: Scenario }) {
  const { data: pair, error } = useQuery({
    queryKey: [useClient().scope, 'averagesPair', useDatacenter(DESIGN)],
    queryFn: () => pairOf(setup),
    staleTime: 'static',
    structuralSharing: false,
  });
  if (error) return <p role="alert">The averages could not be calculated. {error.message}</p>;
  if (!pair) return pair === null && <p>No design could be built to compare this datacenter with.</p>;
  return (
    <WithAverages play={play} other={pair[0]}>
      {(first) => (
        <WithAverages play={play} other={pair[1]}>
          {(second) => (
            <Balance
              pair={[asCompared(pair[0], first), asCompared(pair[1], second)]}
              plan={pair[0].job ? second : first}
            />
          )}
        </WithAverages>
      )}
    </WithAverages>
  );
}
