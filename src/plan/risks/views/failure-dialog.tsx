/** Plays one failure from Risks on the Map. It runs on a copy of the analyzed state, so the outcome matches its cell. */
import type { ReactNode } from 'react';
import type { FailureCase, CaseCell, RisksJob } from '../model/analysis.ts';
import { caveatsText } from '../model/caveats.ts';
import { caseTitle, caseCellText, downReasonsText } from '../model/text.ts';
import type { PlayableWhatIf } from '../../../console/store/compare/comparison-player.ts';
import { useWhatIf } from '../../../console/store/compare/use-what-if.ts';
import type { WatchQuestions } from '../model/watch-questions.ts';
import { openFailure, PlayedFailure } from './played-failure.tsx';

export type FailureDialogProps = {
  job: RisksJob;
  failure: FailureCase;
  cell: CaseCell;
  start: () => PlayableWhatIf<WatchQuestions>;
  /** The Map, which reads the store of the nearest `DatacenterProvider`. */
  map: ReactNode;
  onClose: () => void;
};

export function FailureDialog({ job, failure, cell, start, map, onClose }: FailureDialogProps) {
  const state = useWhatIf(start, failure.subject, async (whatIf, onProgress) =>
    openFailure(whatIf, {
      ...(await whatIf.ask('watch', { job, failure, cell }, onProgress)),
      failsAt: cell.failsAt,
    }),
  );
  const result = (
    <>
      <strong>Result: {caseCellText(cell)}</strong> {downReasonsText(cell.reasons)}
    </>
  );
  return (
    <PlayedFailure
      {...{ result, state, map, onClose }}
      title={caseTitle(failure)}
      caveats={caveatsText(cell.caveats)}
      from="Risks"
    />
  );
}
