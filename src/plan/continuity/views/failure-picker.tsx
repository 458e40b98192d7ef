/** Chooses one of the four failures. */
import { FAILURE_KINDS, type FailureKind } from '../../../simulation/domain/runbook/runbook.ts';
import type { Continuity } from '../model/table.ts';
import { columnTitle } from '../model/text.ts';

type Props = {
  table: Continuity;
  order?: readonly FailureKind[];
  chosen: FailureKind;
  onChoose: (failure: FailureKind) => void;
};

export function FailurePicker({ table, order = FAILURE_KINDS, chosen, onChoose }: Props) {
  return (
    <div className="continuity-failures" role="group" aria-label="Failure">
      {order.map((failure) => (
        <button
          key={failure}
          type="button"
          aria-pressed={failure === chosen}
          onClick={() => onChoose(failure)}
        >
          {columnTitle(table.columns[failure] ?? failure)}
        </button>
      ))}
    </div>
  );
}
