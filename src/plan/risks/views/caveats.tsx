import type { AssumptionTopic } from '../../../simulation/domain/import/assumptions.ts';
import type { CaseCell } from '../model/analysis.ts';
import { caveatsText } from '../model/caveats.ts';
import { Icon } from '../../../console/ui/controls/icons.tsx';

/** Returns the caveats of several cells, without duplicates. */
export const caveatsIn = (cells: readonly (CaseCell | null)[]): AssumptionTopic[] => [
  ...new Set(cells.flatMap((cell) => cell?.caveats ?? [])),
];

export function Caveats({ topics }: { topics: readonly AssumptionTopic[] }) {
  return (
    topics.length > 0 && (
      <p className="weak-caveats">
        <Icon name="info" />
        {caveatsText(topics)}
      </p>
    )
  );
}
