/** The attempts of one learner below the grid: what is missing, their checks, and what the learner did. */
import { READINESS_LABELS, type JudgedLearner } from '../../model/readiness.ts';
import type { DrillResult, ResultRow } from '../../model/result.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { localTime } from './local-time.ts';
import { attemptsBadgeOf, remarkOf } from './result-columns.ts';

type Replay = { onReplay: (result: DrillResult) => void };

function Attempt({ row, onReplay }: Replay & { row: ResultRow }) {
  const { result, check, fileName } = row;
  const { mistakes = [], done } = check.played ?? {};
  const replayLabel =
    check.outcome === 'recorded'
      ? check.hasDrill && "Open by today's rules"
      : check.played && 'Open in the console';
  return (
    <li>
      <div className="trainer-own">
        <p>
          <strong>
            {result.drill.title}
            {result.attempts && `, attempt ${result.attempts}`}:
          </strong>{' '}
          {attemptsBadgeOf([row]).says}. {remarkOf(row)}{' '}
          {mistakes.length > 0 && `Mistakes: ${mistakes.join('; ')}. `}
          {done && done.remaining.length > 0 && `Not repaired: ${done.remaining.join(' ')} `}
          <span className="ui-muted">
            Saved {localTime(result.savedAt)} as {fileName}
          </span>
        </p>
        {replayLabel && <Button onClick={() => onReplay(result)}>{replayLabel}</Button>}
      </div>
      {done && (
        <details>
          <summary>What {result.learner} did</summary>
          <ol className="trainer-done">
            {done.steps.map(({ time, text }, place) => (
              <li key={place}>
                <span className="ui-muted">{time}</span> <span>{text}</span>
              </li>
            ))}
          </ol>
        </details>
      )}
    </li>
  );
}

const reveal = (section: HTMLElement | null) => section?.scrollIntoView?.({ block: 'nearest' });

export function ResultDetails({
  learner,
  onReplay,
  onRemove,
}: Replay & { learner: JudgedLearner; onRemove: () => void }) {
  const withRemark = (row: ResultRow) => Number(remarkOf(row) !== '');
  return (
    <section aria-label={learner.name} className="trainer-stack trainer-wrap">
      <div className="trainer-own" ref={reveal}>
        <p role="status">
          <strong>
            {learner.name}: {READINESS_LABELS[learner.verdict]}
          </strong>
        </p>
        <Button onClick={onRemove}>Remove this learner</Button>
      </div>
      {learner.missing.length > 0 && (
        <ul className="trainer-missing" aria-label="Missing">
          {learner.missing.map((text, index) => (
            <li key={index}>{text}</li>
          ))}
        </ul>
      )}
      <ul className="trainer-items">
        {learner.results
          .toSorted((a, b) => withRemark(b) - withRemark(a) || a.id - b.id)
          .map((row) => (
            <Attempt key={row.id} row={row} onReplay={onReplay} />
          ))}
      </ul>
    </section>
  );
}
