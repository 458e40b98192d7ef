/** The section Continuity plan of the Report, which shows its pages once the table is complete. */
import { useEffect } from 'react';
import { Button } from '../../../../console/ui/controls/button.tsx';
import { EmptyState } from '../../../../console/ui/controls/empty-state.tsx';
import { ProgressBar } from '../../../../console/ui/controls/progress-bar.tsx';
import { FAILURE_KINDS } from '../../../../simulation/domain/runbook/runbook.ts';
import { columnsIn } from '../../model/judge.ts';
import type { Continuity } from '../../model/table.ts';
import { useContinuity, type ContinuitySource } from '../use-continuity.ts';
import { PlanPaper } from './plan-paper.tsx';

type SectionProps = { source: ContinuitySource; onReady: (isReady: boolean) => void };

const MAX_PURCHASES = 3;

const fractionOf = (table: Continuity | null): number =>
  table ? (columnsIn(table).length + table.purchases.length) / (FAILURE_KINDS.length + MAX_PURCHASES) : 0;

export function ContinuitySection({ source, onReady }: SectionProps) {
  const { setup, table, error, retry } = useContinuity(source);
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
    <ProgressBar fraction={fractionOf(table)} label="Progress of the plan" text="Playing the failures…" />
  );
}
