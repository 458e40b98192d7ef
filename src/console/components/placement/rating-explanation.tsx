/** The explanation of a host's star rating, and the selector for the goal that the ratings are based on. */
import { listed } from '../../../simulation/domain/text/listed.ts';
import { GOAL_NAMES, GOALS, RATED_RESOURCES } from '../../../simulation/domain/load/placement.ts';
import type {
  PlacementGoal,
  HostRating,
  PlacementSettings,
  RatedResource,
} from '../../../simulation/domain/load/placement.ts';
import { formatPercent } from '../../../lib/format/format.ts';
import { useNameOf } from '../../store/hooks.tsx';
import { Bar } from '../../ui/controls/bar.tsx';
import { StatusBadge } from '../../ui/controls/status-badge.tsx';
import './placement.css';

const LABELS: Record<RatedResource, string> = {
  cpu: 'CPU',
  memory: 'Memory',
  disk: 'Disk I/O',
  network: 'Network',
};

export const keepApartText = ({ keepApartFrom }: HostRating): string | null =>
  keepApartFrom.length === 0 ? null : `Keep apart from ${listed(keepApartFrom)}`;

export function RatingExplanation({ rating, settings }: { rating: HostRating; settings: PlacementSettings }) {
  const name = useNameOf()(rating.host);
  return (
    <section className="rating-explanation" aria-label="Rating explanation">
      <p className="ui-muted">
        {rating.stars === 0 ? `${name} has zero stars.` : `${name} scores ${rating.score.toFixed(2)} of 5.`}{' '}
        Use after the placement, as a share of what its reserves leave:
      </p>
      <dl>
        {RATED_RESOURCES.map((resource) => (
          <div key={resource}>
            <dt>
              {LABELS[resource]} <span className="ui-muted">(weight {settings[`${resource}Weight`]})</span>
            </dt>
            <dd>
              {formatPercent(rating.use[resource])}
              <Bar fraction={rating.use[resource]} tone={rating.use[resource] > 1 ? 'warning' : 'load'} />
            </dd>
          </div>
        ))}
      </dl>
      {rating.reasons.map(({ text, blocks }) => (
        <StatusBadge key={text} status="warning" text={blocks ? text : `${text} You can override this.`} />
      ))}
      {rating.doubt && <StatusBadge status="warning" text={rating.doubt} />}
    </section>
  );
}

/** Changes the goal for this placement only. */
export function GoalChoice({
  goal,
  onChoose,
}: {
  goal: PlacementGoal;
  onChoose: (goal: PlacementGoal) => void;
}) {
  return (
    <label className="rating-goal">
      Rate hosts for
      <select value={goal} onChange={({ target }) => onChoose(target.value as PlacementGoal)}>
        {GOALS.map((one) => (
          <option key={one} value={one}>
            {GOAL_NAMES[one]}
          </option>
        ))}
      </select>
    </label>
  );
}
