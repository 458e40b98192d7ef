import { useGoToTime } from '../../client/timeline.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';

/** Takes the place of Continue from here during a drill. */
export function NoBranchDialog({ onClose }: { onClose: () => void }) {
  const isPast = useDatacenter(({ past }) => past !== null);
  const goToTime = useGoToTime();
  return (
    <Dialog
      title="A drill has no branches"
      open
      onClose={onClose}
      description={`You can look at the past of a drill, but you cannot change it. ${
        isPast ? 'Go back to now to act' : 'Act in the present'
      }, or choose Start again in the drill panel.`}
      buttons={
        <>
          <Button onClick={onClose}>Close</Button>
          {isPast && (
            <Button look="primary" onClick={() => void goToTime('live').then(onClose)}>
              Back to now
            </Button>
          )}
        </>
      }
    />
  );
}
