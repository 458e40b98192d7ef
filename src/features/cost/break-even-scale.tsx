/** The cost of a working hour on one line: where it is, and from where the cluster is the cheaper design. */
import type { CostPlan } from '../../domain/money/plan.ts';
import { scaleOf, type Scale } from '../../domain/money/side-by-side.ts';

const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;

const UNKNOWN: Scale = { title: '', here: null, sides: null };

/** Without a plan, it keeps its room. `unit` is for paper, where no field says what the amounts are. */
export function BreakEvenScale({ plan, unit }: { plan: CostPlan | null; unit?: string }) {
  const { title, here, sides } = plan ? scaleOf(plan) : UNKNOWN;
  const [low, high] = [sides?.range.at(0), sides?.range.at(1)];
  return (
    <div className="cost-scale" role="group" aria-label="Break-even">
      <p>
        <span data-side={here && here.at > 0.5 ? 'above' : 'below'}>{here?.text}</span>{' '}
        <b>
          {title}
          {sides && unit && ` for ${unit}`}
        </b>
      </p>
      <svg aria-hidden="true">
        <rect data-mark="below" y="10" width="100%" height="8" rx="4" />
        {sides && <rect data-mark="above" x="50%" y="10" width="50%" height="8" rx="4" />}
        {low && high && (
          <rect
            data-mark="range"
            x={percent(low.at)}
            y="4"
            width={percent(high.at - low.at)}
            height="20"
            rx="4"
          />
        )}
        {sides && <line x1="50%" x2="50%" y2="28" />}
        {sides && here && <circle cx={percent(0.01 + 0.98 * here.at)} cy="14" r="8" />}
      </svg>
      <p>
        <span>{sides?.below}</span> <span>{low?.text}</span> <span>{high?.text}</span>{' '}
        <span>{sides?.above}</span>
      </p>
    </div>
  );
}
