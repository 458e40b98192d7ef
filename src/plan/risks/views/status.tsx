import { analysisProgressOf } from '../model/text.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { ProgressBar } from '../../../console/ui/controls/progress-bar.tsx';
import { StatusBadge } from '../../../console/ui/controls/status-badge.tsx';
import type { AnalysisRun } from './use-analysis.ts';

/** Shows the progress of an analysis, or that its result is outdated. */
export function Status({ run: { result, isRunning, isOutdated, start } }: { run: AnalysisRun }) {
  if (isOutdated)
    return (
      <>
        <StatusBadge status="warning" text="The datacenter has changed since." />
        <Button onClick={start}>Analyze it again</Button>
      </>
    );
  const { done = 0, of = 1, text = '' } = result ? analysisProgressOf(result.analysis) : {};
  return (
    isRunning && (
      <ProgressBar fraction={done / Math.max(1, of)} label="Progress of the analysis" text={text} />
    )
  );
}
