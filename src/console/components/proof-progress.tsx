import { NOT_TESTED } from '../../simulation/domain/outages/contributors.ts';
import type { CauseProofState } from '../store/compare/use-cause-proof.ts';
import { LinkButton } from '../ui/controls/link-button.tsx';
import { ProgressBar } from '../ui/controls/progress-bar.tsx';
import './proof-progress.css';

const TESTING = 'Testing other causes…';

/** The progress of the replays that test the causes of outages, or why they have not ended. */
export function ProofProgress({ progress, failure, cancel, retry }: CauseProofState) {
  if (progress === undefined && failure === undefined) return null;
  return (
    <p className="proof-progress">
      {progress === undefined ? (
        <span role="alert">
          {NOT_TESTED} {failure}
        </span>
      ) : (
        <ProgressBar fraction={progress} label={TESTING} text={TESTING} />
      )}
      <LinkButton onClick={progress === undefined ? retry : cancel}>
        {progress === undefined ? 'Test again' : 'Cancel'}
      </LinkButton>
    </p>
  );
}
