/** The Hyper-V Replica dialogs. They load together when the first one opens. */
import { EnableDialog } from './enable-dialog.tsx';
import type { ReplicaDialogOf } from './entries.ts';
import { ReplicaFailoverDialog } from './failover-dialog.tsx';
import { RemoveDialog } from './remove-dialog.tsx';
import { ReplicaStepDialog } from './step-dialog.tsx';

export function ReplicaDialog({ replica, ...props }: ReplicaDialogOf & { onClose: () => void }) {
  if (replica === 'enable') return <EnableDialog {...props} />;
  if (
    replica === 'test' ||
    replica === 'planned' ||
    replica === 'unplanned' ||
    replica === 'prepared' ||
    replica === 'former'
  )
    return <ReplicaFailoverDialog failover={replica} {...props} />;
  if (replica === 'removeVmReplication') return <RemoveDialog {...props} />;
  return <ReplicaStepDialog step={replica} {...props} />;
}
