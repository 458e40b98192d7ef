/** The designs as bars: what each costs to buy and to run, and what its downtime costs. */
import { amountText } from '../domain/money/amount-text.ts';
import { hasVerdict, termText } from '../domain/money/plan-text.ts';
import type { CostPlan, DesignCost } from '../domain/money/plan.ts';
import './design-chart.css';

const PARTS: readonly { id: string; label: string; of: (design: DesignCost) => number }[] = [
  {
    id: 'purchase',
    label: 'Purchase and setup',
    of: ({ hardware, licenses, setup }) => hardware + licenses + setup,
  },
  { id: 'running', label: 'Running and support', of: ({ running, support }) => running + support },
  { id: 'downtime', label: 'Expected losses', of: ({ downtime }) => downtime },
];

export function DesignChart({ plan }: { plan: CostPlan }) {
  const { designs, currency } = plan;
  const totals = designs.map(({ total }) => total);
  const [least, most] = [Math.min(...totals), Math.max(1, ...totals)];
  return (
    <figure className="design-chart">
      <figcaption>
        <b>Total for {termText(plan)}</b>
        {PARTS.map(({ id, label }) => (
          <span key={id} aria-hidden>
            <i data-part={id} /> {label}
          </span>
        ))}
      </figcaption>
      <ul>
        {designs.map((design) => (
          <li key={design.key} data-open={design.key === 'open' || undefined}>
            <span>
              {design.name} <small>{design.equipment}</small>
            </span>{' '}
            <span className="design-bar" aria-hidden>
              {PARTS.map(({ id, label, of }) => (
                <i
                  key={id}
                  data-part={id}
                  title={`${label}: ${amountText(of(design), currency)}`}
                  style={{ width: `${(100 * of(design)) / most}%` }}
                />
              ))}
            </span>
            <b>{amountText(design.total, currency)}</b>{' '}
            <em>{hasVerdict(plan) && design.total === least && 'lowest'}</em>
          </li>
        ))}
      </ul>
    </figure>
  );
}
