/** Cost in the Report: its part of the page that is signed, and its details. They need no console to be read. */
import { useEffect } from 'react';
import { useSavedActions } from '../../client/dated.ts';
import { inCurrency } from '../../domain/money/amount-text.ts';
import { FIGURES, figuresOf, isOfPrices, ratesOf, usualOf, type Figure } from '../../domain/money/figures.ts';
import { workingHourText } from '../../domain/money/hour-text.ts';
import type { FigureName, Money } from '../../domain/money/money.ts';
import { originOf } from '../../domain/money/origins.ts';
import { minutesText, termText } from '../../domain/money/plan-text.ts';
import type { CostPlan } from '../../domain/money/plan.ts';
import { RATE_NAMES, RATES } from '../../domain/money/rates.ts';
import { costHeadline, titleOf } from '../../domain/money/side-by-side.ts';
import { figureText, typedText } from '../../domain/money/typed-amount.ts';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { BreakEvenScale } from './break-even-scale.tsx';
import { AllCosts, Assumptions, ImportedCosts, LastChange } from './cost-details.tsx';
import { LicenseTable } from './cost-tables.tsx';
import { DesignColumns } from './design-columns.tsx';
import { NoCost } from './no-cost.tsx';
import { useCostPlan, type CostSource } from './use-cost-plan.ts';
import '../../ui/print.css';
import './cost.css';
import './cost-paper.css';

type Priced = { money: Money; plan: CostPlan };

/** The text of the paper tells these, or the table of rates. */
const TOLD: Figure['group'][] = ['Currency', 'Failures'];
const TOLD_FIGURES: FigureName[] = [
  'termYears',
  'updatesPerYear',
  'restartsPerYear',
  'restartMinutes',
  'backupHours',
  'lostDataPercent',
  'patienceHours',
  'dependencePercent',
];

const valueText = (name: FigureName, money: Money): string => {
  const { unit } = FIGURES[name];
  const number = figureText(money[name], unit);
  if (unit === 'amount') return inCurrency(number, money.currency);
  return unit === 'percent' ? `${number} %` : number;
};

function UnitPrices({ money, plan: { basis, usedFigures } }: Priced) {
  const names = figuresOf(basis.priceYear).filter(
    (name) =>
      !TOLD.includes(FIGURES[name].group) &&
      !TOLD_FIGURES.includes(name) &&
      (isOfPrices(name) ? usedFigures.includes(name) : money[name] + FIGURES[name].usual > 0),
  );
  return (
    <table className="ui-table">
      <thead>
        <tr>
          <th scope="col">Unit prices and figures</th>
          <th scope="col" className="ui-numeric">
            Value
          </th>
          <th scope="col">Origin</th>
        </tr>
      </thead>
      <tbody>
        {names.map((name) => (
          <tr key={name}>
            <th scope="row">{FIGURES[name].label}</th>
            <td className="ui-numeric">{valueText(name, money)}</td>
            <td>{originOf(name, money[name], basis, money.exchangeRate)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function FailureRates({ money, plan: { basis, usedFigures } }: Priced) {
  const rates = ratesOf(money);
  const isOwn = (figure: FigureName) => money[figure] !== usualOf(figure, basis);
  return (
    <table className="ui-table">
      <thead>
        <tr>
          <th scope="col">Failure rates</th>
          <th scope="col">Per year</th>
          <th scope="col">Mean repair</th>
          <th scope="col">Origin</th>
        </tr>
      </thead>
      <tbody>
        {RATE_NAMES.filter((name) => usedFigures.includes(`${name}PerYear`)).map((name) => (
          <tr key={name}>
            <th scope="row">{RATES[name].label}</th>
            <td>
              {typedText(rates[name].perYear)} per {RATES[name].per}
            </td>
            <td>{minutesText(rates[name].repairMs)}</td>
            <td>
              {isOwn(`${name}PerYear`) || isOwn(`${name}Minutes`)
                ? 'Your figure'
                : `Our estimate. ${RATES[name].basis}`}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Its part of the first page. */
export function CostSummary(source: CostSource) {
  const { comparison, costed, error } = useCostPlan(source);
  if (!comparison || error) return null;
  const { sentence, detail } = costHeadline(comparison);
  return (
    <div className="cost-summary">
      <h4>{sentence}</h4>
      <p>{detail}</p>
      <DesignColumns comparison={comparison} />
      <div className="cost-even">
        <BreakEvenScale plan={comparison.plan} unit="a working hour of downtime" />
      </div>
      {costed && <LastChange {...costed} />}
    </div>
  );
}

type CostSectionProps = CostSource & Pick<ViewProps, 'goTo'> & { onReady: (isReady: boolean) => void };

export function CostSection({ onReady, goTo, ...source }: CostSectionProps) {
  const run = useCostPlan(source);
  const { costed, money, error, isCurrent } = run;
  const isReady = costed !== undefined && money !== undefined && !error && isCurrent;
  // The file has the last change and the caveat of an import, which must not be missing on paper.
  const isWhole = !useSavedActions().isLoading && isReady;
  useEffect(() => onReady(isWhole), [onReady, isWhole]);
  if (!isReady) return <NoCost run={run} goTo={goTo} />;
  const { plan } = costed;
  return (
    <article className="cost-details cost-paper ui-printed" aria-label={`Cost over ${termText(plan)}`}>
      <h3>Cost in detail</h3>
      <ImportedCosts />
      <p>{workingHourText(plan)}</p>
      <AllCosts {...costed} />
      <p className="cost-equipment">
        {plan.designs.map((design) => `${titleOf(design)}: ${design.equipment}.`).join(' ')}
      </p>
      <LicenseTable plan={plan} />
      <h4>Assumptions</h4>
      <Assumptions plan={plan} />
      <section className="cost-basis" aria-label="What the result rests on">
        <UnitPrices plan={plan} money={money} />
        <FailureRates plan={plan} money={money} />
      </section>
    </article>
  );
}
