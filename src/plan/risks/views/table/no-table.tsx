import type { TableRun } from './use-table.ts';
import { HIDDEN } from '../../../../simulation/domain/terms/hidden.ts';
import { PlanHeadline } from '../../../components/plan-page/plan-page.tsx';
import { EmptyState } from '../../../../console/ui/controls/empty-state.tsx';

export function NoTable({
  run: { isRedacted, table, error, retry },
  onSetup,
}: {
  run: TableRun;
  onSetup: () => void;
}) {
  if (isRedacted)
    return (
      <EmptyState icon="eye" title={HIDDEN.short}>
        The failures and their runbooks would give away the solution of the drill.
      </EmptyState>
    );
  if (table)
    return (
      <EmptyState
        icon="vm"
        title="No virtual machine runs, so no service can go down"
        action={{ label: 'Open Setup', run: onSetup }}
      />
    );
  if (error === null) return <PlanHeadline sentence="Playing six failures…" />;
  return (
    <div role="alert">
      <EmptyState
        icon="error"
        title="The failures could not be played"
        action={{ label: 'Try again', run: retry }}
      >
        {error}
      </EmptyState>
    </div>
  );
}
