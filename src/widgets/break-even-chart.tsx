/**
 * What a cluster and its strongest rival cost over the term, over the cost of a working hour of downtime. The two lines cross at
 * the break-even. Sizes are in em and percent, so the chart fills the room and takes the font that it is given.
 */
import { amountText, roughText } from '../domain/money/amount-text.ts';
import { WHOSE_HOUR } from '../domain/money/hour-text.ts';
import { hasVerdict, rivalsIn, termText, type PlanText } from '../domain/money/plan-text.ts';
import { totalAt, type CostPlan, type DesignCost } from '../domain/money/plan.ts';
import './break-even-chart.css';

/** The axis goes on beyond the last mark by this factor, so that the lines are seen to part again. */
const BEYOND = 1.6;

const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;

const anchorAt = (share: number) => (share < 0.3 ? 'start' : 'middle');

export function BreakEvenChart({ plan }: { plan: CostPlan & Pick<PlanText, 'breakEven'> }) {
  const { currency, workingHour: here } = plan;
  const [{ perWorkingHour: even }] = plan.breakEvens;
  const lines = rivalsIn(plan).map((design, i) => ({ role: i === 0 ? 'cluster' : 'against', design }));
  const whose = WHOSE_HOUR[plan.hourFrom];
  const end = BEYOND * Math.max(here, even ?? 0, 1);
  const most = Math.max(1, ...lines.map(({ design }) => totalAt(design, end, plan)));
  const x = (perHour: number) => percent(perHour / end);
  const y = (design: DesignCost, perHour: number) => percent(1 - totalAt(design, perHour, plan) / most);
  return (
    <figure className="break-even">
      <figcaption>
        <b>Total for {termText(plan)}</b>
        {lines.map(({ role, design }) => (
          <span key={role}>
            <i data-line={role} /> {design.name}
            {hasVerdict(plan) && `: ${amountText(design.total, currency)}`}
          </span>
        ))}
      </figcaption>
      <div>
        <svg className="break-even-plot" role="img" aria-label={plan.breakEven}>
          {even !== null && (
            <g data-mark="pays">
              <rect x={x(even)} width={x(end - even)} height="100%" />
              <text x="100%" y="100%" dx="-0.5em" dy="-0.6em" textAnchor="end">
                Cluster pays
              </text>
            </g>
          )}
          <line data-line="axis" y2="100%" />
          <line data-line="axis" x2="100%" y1="100%" y2="100%" />
          {lines.map(({ role, design }) => (
            <line key={role} data-line={role} y1={y(design, 0)} x2="100%" y2={y(design, end)} />
          ))}
          {even !== null && even > 0 && (
            <g data-mark="even">
              <line x1={x(even)} x2={x(even)} y1={y(lines[0].design, even)} y2="100%" />
              <circle cx={x(even)} cy={y(lines[0].design, even)} r="0.4em" />
              <text x={x(even)} y="100%" dy="1.2em" textAnchor={anchorAt(even / end)}>
                Break-even: {roughText(even, currency)}
              </text>
            </g>
          )}
          <g data-mark="here">
            <line x1={x(here)} x2={x(here)} y2="100%" />
            {lines.map(({ role, design }) => (
              <circle key={role} cx={x(here)} cy={y(design, here)} r="0.3em" />
            ))}
            <text x={x(here)} dy="-0.4em" textAnchor={anchorAt(here / end)}>
              {amountText(here, currency)}, {whose}
            </text>
          </g>
        </svg>
      </div>
      <p>Cost of a working hour of downtime</p>
    </figure>
  );
}
