import { useState } from 'react';
import { useStartAgain } from '../../console/api-hooks/commands.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { Button } from '../../console/ui/controls/button.tsx';
import { Dialog } from '../../console/ui/layout/dialog.tsx';
import { useNotify } from '../../console/ui/layout/notices.tsx';
import { Decision } from '../../console/ui/controls/decision.tsx';

const STARTS = [
  {
    value: 'setup',
    label: 'Keep my setup',
    consequence: 'Machines, replicas, services, figures and all other settings stay as they are now.',
  },
  {
    value: 'file',
    label: 'Back to the original file',
    consequence: 'Changes since the datacenter was opened or saved in Setup are deleted, too.',
  },
] as const;

const DELETED = 'The history is permanently deleted, with all branches, checkpoints and failures.';
const SAVED_NOTICE = 'The history up to the internal error is kept in My datacenters, with all branches.';

export function StartAgainDialog({ onClose }: { onClose: () => void }) {
  const startAgain = useStartAgain();
  const notify = useNotify();
  const isKept = useDatacenter(({ status, exercise }) => status.kind === 'crashed' && exercise === null);
  const isExercise = useDatacenter(({ exercise }) => exercise !== null);
  const [from, setFrom] = useState<(typeof STARTS)[number]['value']>('setup');
  const start = () =>
    startAgain.mutate(
      { keepSetup: from === 'setup' },
      {
        onSuccess: onClose,
        onError: ({ title, detail, next }) => notify({ kind: 'error', title, text: detail, next }),
      },
    );
  return (
    <Dialog
      title="Start over"
      open
      onClose={onClose}
      description={`The datacenter returns to time zero. ${isKept ? SAVED_NOTICE : DELETED}`}
      buttons={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button look={isKept ? 'primary' : 'danger'} onClick={start} disabled={startAgain.isPending}>
            {isKept ? 'Keep history and start over' : 'Delete history and start over'}
          </Button>
        </>
      }
    >
      {!isExercise && <Decision legend="Start from" options={STARTS} value={from} onChange={setFrom} />}
    </Dialog>
  );
}
