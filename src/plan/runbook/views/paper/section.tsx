/** The section Continuity plan of the Report, which shows its pages once the table is complete. */
import { useEffect } from 'react';
import { Button } from '../../../../console/ui/controls/button.tsx';
import { EmptyState } from '../../../../console/ui/controls/empty-state.tsx';
import { ProgressBar } from '../../../../console/ui/controls/progress-bar.tsx';
import { columnsIn } from '../../../risks/model/table/columns.ts';
import { useRiskTable, type TableSource } from '../../../risks/views/table/use-table.ts';
import { PlanPaper } from './plan-paper.tsx';
import { FAILURE_KINDS } from '../../../../simulation/domain/failures/strike.ts';

type SectionProps = { source: TableSource; onReady: (isReady: boolean) => void };

export function ContinuitySection({ source, onReady }: SectionProps) {
  const { setup, table, error, retry } = useRiskTable(source);
  const isReady = table !== null && table.isComplete && table.services.length > 0;
  useEffect(() => onReady(isReady), [onReady, isReady]);
  if (error !== null)
    return (
      <p role="alert">
        The failures could not be played. {error} <Button onClick={retry}>Try again</Button>
      </p>
    );
  if (table?.services.length === 0)
    return <EmptyState icon="print" title="A continuity plan needs services. Add them under File, Setup." />;
  if (isReady && setup) return <PlanPaper table={table} setup={setup} />;
  return (
    <ProgressBar
      fraction={table ? columnsIn(table).length / (FAILURE_KINDS.length + 1) : 0}
      label="Progress of the plan"
      text="Playing the failures…"
    />
  );
}
