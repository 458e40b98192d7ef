import { useStartAgain } from '../../console/api-hooks/commands.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { Button } from '../../console/ui/controls/button.tsx';
import { Dialog } from '../../console/ui/layout/dialog.tsx';
import { useNotify } from '../../console/ui/layout/notices.tsx';

const DELETED = 'All changes, all branches and the entire history will be permanently deleted.';
const SAVED_NOTICE = 'The history up to the internal error is kept in My datacenters, with all branches.';

export function StartAgainDialog({ onClose }: { onClose: () => void }) {
  const startAgain = useStartAgain();
  const notify = useNotify();
  const isKept = useDatacenter(({ status, exercise }) => status.kind === 'crashed' && exercise === null);
  const start = () =>
    startAgain.mutate(undefined, {
      onSuccess: onClose,
      onError: ({ title, detail, next }) => notify({ kind: 'error', title, text: detail, next }),
    });
  return (
    <Dialog
      title="Start over"
      open
      onClose={onClose}
      description={`The datacenter returns to its initial state. ${isKept ? SAVED_NOTICE : DELETED}`}
      buttons={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button look={isKept ? 'primary' : 'danger'} onClick={start} disabled={startAgain.isPending}>
            {isKept ? 'Keep history and start over' : 'Delete history and start over'}
          </Button>
        </>
      }
    />
  );
}
