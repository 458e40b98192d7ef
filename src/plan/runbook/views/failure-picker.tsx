/** Chooses one of the four failures that have a runbook. */
import { RUNBOOK_FAILURES, type RunbookFailure } from '../../../simulation/domain/failures/runbook.ts';
import { RUNBOOK_TITLES } from '../../../simulation/domain/failures/strike.ts';

export function FailurePicker({
  chosen,
  onChoose,
}: {
  chosen: RunbookFailure;
  onChoose: (failure: RunbookFailure) => void;
}) {
  return (
    <div className="runbook-failures" role="group" aria-label="Failure">
      {RUNBOOK_FAILURES.map((failure) => (
        <button
          key={failure}
          type="button"
          aria-pressed={failure === chosen}
          onClick={() => onChoose(failure)}
        >
          {RUNBOOK_TITLES[failure]}
        </button>
      ))}
    </div>
  );
}
