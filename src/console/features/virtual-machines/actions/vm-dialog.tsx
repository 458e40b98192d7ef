/** The dialogs of virtual machine actions. They load together when the first one opens. */
import type { VmDialogOf } from './selection-actions.ts';
import { ConvertDialog } from './convert-dialog.tsx';
import { DeleteDialog } from './delete-dialog.tsx';
import { LoseMemoryDialog } from './lose-memory-dialog.tsx';
import { MigrateDialog } from '../migrate/migrate-dialog.tsx';
import { PropertiesDialog, type PropertiesCallbacks } from '../properties/properties-dialog.tsx';
import { lazyComponent } from '../../../ui/loading/lazy.tsx';

const ReplicaDialog = lazyComponent(
  async () => (await import('../replica/replica-dialog.tsx')).ReplicaDialog,
);

export function VmDialog(props: VmDialogOf & PropertiesCallbacks & { onDeleted: () => void }) {
  if ('replica' in props) return <ReplicaDialog {...props} />;
  if ('deletes' in props) return <DeleteDialog {...props} />;
  if ('converts' in props) return <ConvertDialog vm={props.vms[0]} onClose={props.onClose} />;
  if ('properties' in props) return <PropertiesDialog {...props} id={props.vms[0]} />;
  return 'order' in props ? <LoseMemoryDialog {...props} /> : <MigrateDialog {...props} />;
}
