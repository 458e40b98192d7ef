/** One result below the table: its check, and what the learner did. */
import { useOpening, type OpenOther } from '../../../client/opening.ts';
import type { Result, ResultRow } from '../../../domain/learn/result.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { FormProblem } from '../../../ui/controls/form-row.tsx';
import { localTime } from './local-time.ts';
import { remarkOf } from './result-columns.tsx';

type Props = { row: ResultRow; open: OpenOther<Result>; onOpened: () => void };

export function ResultDetails({ row, open, onOpened }: Props) {
  const { result, check, fileName } = row;
  const { mistakes = [], done } = check.played ?? {};
  const opening = useOpening(open, onOpened);
  return (
    <div className="trainer-stack trainer-wrap">
      <div className="trainer-own">
        <p role="status">
          <strong>
            {result.learner}, {result.drill.title}:
          </strong>{' '}
          {remarkOf(row) || 'Playing the attempt again gives the same score.'}{' '}
          {mistakes.length > 0 && `Mistakes: ${mistakes.join('; ')}. `}
          {done && done.remaining.length > 0 && `Not repaired: ${done.remaining.join(' ')} `}
          <span className="ui-muted">
            Saved {localTime(result.savedAt)} as {fileName}
          </span>
        </p>
        {check.played && (
          <Button onClick={() => !opening.isPending && void opening.start(result)}>
            Open in the console{opening.isLost && ' anyway'}
          </Button>
        )}
      </div>
      {opening.problem && <FormProblem>{opening.problem}</FormProblem>}
      {done && (
        <ol className="trainer-done" aria-label={`What ${result.learner} did`}>
          {done.steps.map(({ time, text }, place) => (
            <li key={place}>
              <span className="ui-muted">{time}</span> <span>{text}</span>
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}
