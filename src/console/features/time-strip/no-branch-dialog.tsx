import { useExerciseRequest } from '../../api-hooks/exercise.ts';
import { useGoToTime } from '../../api-hooks/timeline.ts';
import type { ShownDrill } from '../../../simulation/domain/exercise/exercise.ts';
import { useClockText } from '../../store/clock.ts';
import { useOpeningState } from '../../store/hooks.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/layout/dialog.tsx';

/** Replaces Continue from here in a drill. After the debrief, it offers another try from the time shown. */
export function NoBranchDialog({ drill, onClose }: { drill: ShownDrill; onClose: () => void }) {
  const { at, past } = useOpeningState();
  const goToTime = useGoToTime();
  const runAction = useExerciseRequest();
  const from = Math.max(at, drill.takeoverMs);
  const time = useClockText()(from);
  const canRetry = drill.phase === 'debrief' && past !== null && from < drill.endMs;
  const [next, label, run] = canRetry
    ? [
        'You can try again from here. The score of that try is not recorded.',
        `Try again from ${time}`,
        () => runAction({ kind: 'retry', at: from }),
      ]
    : ['Act in the present, or choose Start again in the Drill menu.', 'Back to now', () => goToTime('live')];
  return (
    <Dialog
      title="A drill has no branches"
      open
      onClose={onClose}
      description={`The past of an attempt cannot be changed. ${next}`}
      buttons={
        <>
          <Button onClick={onClose}>Close</Button>
          {past && (
            <Button
              look="primary"
              onClick={() => {
                onClose();
                void run();
              }}
            >
              {label}
            </Button>
          )}
        </>
      }
    />
  );
}
