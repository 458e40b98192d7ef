import { MINUTE } from '../../../simulation/domain/units.ts';
import { formatDuration, formatQuantity } from '../../../lib/format/format.ts';
import { sum } from '../../../lib/format/numbers.ts';
import type { LearnStep } from './steps.ts';

const ROUNDED_TO_MINUTES = 5;

/** How many steps are done, and how long the others take. A trainer's own drill leaves that time unknown. */
export function PathTotal({ steps }: { steps: readonly LearnStep[] }) {
  const open = steps.filter(({ isDone }) => !isDone);
  const done = steps.length - open.length;
  const minutes = sum(open.map(({ item }) => item.minutes ?? NaN));
  const left = Math.ceil(minutes / ROUNDED_TO_MINUTES) * ROUNDED_TO_MINUTES * MINUTE;
  return (
    <p className="path-total">
      <svg aria-hidden>
        <rect width={`${done && (100 * done) / steps.length}%`} height="100%" />
      </svg>
      <span>
        <b>
          {done} of {formatQuantity(steps.length, 'step')}
        </b>
        {left > 0 && ` · about ${formatDuration(left)} left`}
      </span>
    </p>
  );
}
