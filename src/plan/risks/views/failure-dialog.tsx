/** Plays one failure from Risks on the Map. It runs on a copy of the analyzed state, so the outcome matches its cell. */
import type { ReactNode } from 'react';
import { SECOND } from '../../../simulation/domain/units.ts';
import type { FailureCase, CaseCell, RisksJob } from '../model/analysis.ts';
import { caveatsText } from '../model/caveats.ts';
import { caseTitle, caseCellText, downReasonsText } from '../model/text.ts';
import { CopyBand } from './copy-band.tsx';
import { type PlayableWhatIf, openPlayer } from '../../../console/store/compare/comparison-player.ts';
import { DatacenterProvider } from '../../../console/store/hooks.tsx';
import { useWhatIf } from '../../../console/store/compare/use-what-if.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import { Pending } from '../../../console/features/compare/both-sides.tsx';
import { FailureClock } from '../../../console/features/compare/shared-clock.tsx';
import type { WatchQuestions } from '../model/watch-questions.ts';
import '../../../console/features/compare/compare.css';

export type FailureDialogProps = {
  job: RisksJob;
  failure: FailureCase;
  cell: CaseCell;
  start: () => PlayableWhatIf<WatchQuestions>;
  /** The Map, which reads the store of the nearest `DatacenterProvider`. */
  map: ReactNode;
  /** The result text when opened from a cell of Cost. It includes the repair, which is not played. */
  ofCost?: ReactNode;
  onClose: () => void;
};

const LABELS = {
  running: 'Preparing the failure…',
  progress: 'Progress of the preparation',
  failed: 'The failure could not be played',
};

/**
 * Playback starts this long before a failure that follows maintenance, and stays at real time for twice as long after
 * any failure.
 */
const LEAD_MS = 2 * SECOND;
/** After its film, the datacenter is only waiting for a timeout or a retry. */
const WAITING_SPEED = 100;

export function FailureDialog({ job, failure, cell, start, map, ofCost, onClose }: FailureDialogProps) {
  const state = useWhatIf(start, failure.subject, async (whatIf, onProgress) => {
    const { from, until, down, pace: film } = await whatIf.ask('watch', { job, failure, cell }, onProgress);
    const at = Math.max(from, cell.failsAt - LEAD_MS);
    const pace = [{ to: cell.failsAt, speed: 1 }, ...film, { to: until, speed: WAITING_SPEED }];
    const player = await openPlayer(whatIf, { at, from, until, pace });
    player.set({ isPlaying: true, speed: 1 });
    return { player, at, down };
  });
  const result = 'value' in state ? state.value : null;
  return (
    <Dialog title={caseTitle(failure)} open onClose={onClose}>
      <div className="compare">
        <div className="compare-failure">
          <p>
            {ofCost ?? (
              <>
                <strong>Result: {caseCellText(cell)}</strong> {downReasonsText(cell.reasons)}
              </>
            )}{' '}
            <span className="ui-muted">
              {caveatsText(cell.caveats)} This is a copy; your datacenter does not change.
            </span>
          </p>
          <Button onClick={onClose}>Back to {ofCost ? 'Cost' : 'Risks'}</Button>
        </div>
        {result ? (
          <DatacenterProvider store={result.player.stores.left}>
            <div className="compare-alone">
              <CopyBand />
              <div className="compare-map">{map}</div>
            </div>
            <FailureClock player={result.player} down={result.down} againFrom={result.at} />
          </DatacenterProvider>
        ) : (
          <div role="status" className="compare-no-result">
            <Pending state={state} words={LABELS} />
          </div>
        )}
      </div>
    </Dialog>
  );
}
