/** Cost as a section of the Report: the decision first, then all that it rests on, on two pages. It needs no console to be read. */
import { useState } from 'react';
import { FIGURES, figuresOf, ratesOf, usualOf, type Figure } from '../../domain/money/figures.ts';
import type { Basis, FigureName, Money } from '../../domain/money/money.ts';
import { WHOSE_HOUR } from '../../domain/money/hour-text.ts';
import { originOf } from '../../domain/money/origins.ts';
import { minutesText, termText, type PlanText } from '../../domain/money/plan-text.ts';
import type { CostPlan } from '../../domain/money/plan.ts';
import { isOfDrives, RATE_NAMES, RATES } from '../../domain/money/rates.ts';
import { figureText, typedText } from '../../domain/money/typed-amount.ts';
import { amountText, inCurrency } from '../../domain/money/amount-text.ts';
import { BreakEvenChart } from '../../explain/break-even-chart.tsx';
import { DesignChart } from '../../explain/design-chart.tsx';
import { formatQuantity } from '../../format/format.ts';
import { useAll, useDatacenter } from '../../store/hooks.tsx';
import { DesignTable, PlatformTable } from './cost-tables.tsx';
import { ImportedCosts } from './imported-costs.tsx';
import '../../ui/print.css';
import './cost.css';
import './cost-paper.css';

type Priced = { money: Money; basis: Basis };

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

/** Figures whose default is 0 are listed only where they are used. */
function UnitPrices({ money, basis }: Priced) {
  const names = figuresOf(basis.priceYear).filter(
    (name) =>
      !TOLD.includes(FIGURES[name].group) &&
      !TOLD_FIGURES.includes(name) &&
      money[name] + FIGURES[name].usual > 0,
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

function FailureRates({ money, basis }: Priced) {
  const rates = ratesOf(money);
  const hasPool = useAll('arrays').some(({ pool }) => pool);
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
        {RATE_NAMES.filter((name) => hasPool || !isOfDrives(name)).map((name) => (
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

const today = (): string => new Date().toLocaleDateString('en-US', { dateStyle: 'long' });

export function CostPaper({ plan, money }: { plan: CostPlan & PlanText; money: Money }) {
  const name = useDatacenter(({ datacenter }) => datacenter?.name);
  const [date] = useState(today);
  const priced = { money, basis: plan.basis };
  return (
    <article className="cost-sheet cost-paper ui-printed" aria-label={`Cost over ${termText(plan)}`}>
      <header>
        <h3>Does a cluster pay? {name}</h3>
        <p className="cost-about">
          {date}. Calculated with Failover Lab for {termText(plan)}, at prices of {plan.basis.priceYear}.
        </p>
        <ImportedCosts />
      </header>
      <p>
        <b>The design:</b> {formatQuantity(plan.workloads, 'server')} as virtual machines on{' '}
        {plan.designs[0].equipment}. A host is one computer that runs many servers. In a cluster, hosts stand
        in for each other.
      </p>
      <h4>{plan.verdict}</h4>
      <p>{plan.breakEven}</p>
      <BreakEvenChart plan={plan} />
      <DesignChart plan={plan} />
      <DesignTable plan={plan} />
      <ul className="cost-reasons" aria-label="Reasons">
        {plan.reasons.map((reason) => (
          <li key={reason}>{reason}</li>
        ))}
      </ul>
      <p className="cost-signed">
        <span>Decision</span> <span>Name and date</span> <span>Signature</span>
      </p>
      <section className="cost-basis" aria-label="What the result rests on">
        <UnitPrices {...priced} />
        <PlatformTable plan={plan} />
        <FailureRates {...priced} />
        <ul className="cost-reasons" aria-label="Assumptions">
          <li>
            A working hour without any virtual machine costs {amountText(plan.workingHour, plan.currency)} (
            {WHOSE_HOUR[plan.hourFrom]}). {plan.working}
          </li>
          {plan.assumptions.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      </section>
    </article>
  );
}
