/** The page for a finance director: the result first, then the charts, the reasons and the tables. */
import type { ReactNode } from 'react';
import { termText, waysText, type PlanText } from '../../domain/money/plan-text.ts';
import type { CostPlan } from '../../domain/money/plan.ts';
import { BreakEvenChart } from '../../explain/break-even-chart.tsx';
import { DesignChart } from '../../explain/design-chart.tsx';
import { formatQuantity } from '../../format/format.ts';
import { DesignTable, PlatformTable } from './cost-tables.tsx';
import { ImportedCosts } from './imported-costs.tsx';
import './cost.css';

/** `progress`: of the next result, while this one is out of date. */
type CostSheetProps = {
  plan: CostPlan & PlanText;
  progress: ReactNode;
  inputs: ReactNode;
  children: ReactNode;
};

export function CostSheet({ plan, progress, inputs, children }: CostSheetProps) {
  return (
    <div className="cost-page">
      <article className="cost-sheet" aria-label={`Cost over ${termText(plan)}`}>
        <header aria-live="polite" aria-busy={Boolean(progress)}>
          <p className="cost-about">
            There are {waysText(plan)} to run {formatQuantity(plan.workloads, 'server')}, here at prices of{' '}
            {plan.basis.priceYear} unless you change them. A host is one computer that runs many servers. In a
            cluster, hosts stand in for each other.
          </p>
          <ImportedCosts />
          <h3>{plan.verdict}</h3>
          <p>{plan.breakEven}</p>
          <div className="cost-progress" aria-live="off">
            {progress}
          </div>
        </header>
        {inputs}
        <BreakEvenChart plan={plan} />
        <DesignChart plan={plan} />
        <ul className="cost-reasons" aria-label="Reasons">
          {plan.reasons.map((reason) => (
            <li key={reason}>{reason}</li>
          ))}
        </ul>
        <DesignTable plan={plan} />
        <PlatformTable plan={plan} />
        <ul className="cost-reasons cost-assumed" aria-label="Assumptions">
          {plan.assumptions.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
        {children}
      </article>
    </div>
  );
}
