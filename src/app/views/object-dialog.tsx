/** The dialogs of other views that the menus of the Overview open. */
import type { LunDialogOf } from '../../features/storage/lun-actions.ts';
import type { VmDialogOf } from '../../features/virtual-machines/actions/selection-actions.ts';
import type { PropertiesCallbacks } from '../../features/virtual-machines/properties/properties-dialog.tsx';
import { lazyComponent } from '../../ui/loading/lazy.tsx';

const VmDialog = lazyComponent(
  async () => (await import('../../features/virtual-machines/actions/vm-dialog.tsx')).VmDialog,
);
const LunDialog = lazyComponent(
  async () => (await import('../../features/storage/lun-dialog.tsx')).LunDialog,
);

export type ObjectDialogOf = { vm: VmDialogOf } | { lun: LunDialogOf };

type ObjectDialogProps = PropertiesCallbacks & { of: ObjectDialogOf; onDeleted: () => void };

export function ObjectDialog({ of, ...callbacks }: ObjectDialogProps) {
  return 'vm' in of ? (
    <VmDialog {...of.vm} {...callbacks} />
  ) : (
    <LunDialog of={of.lun} onClose={callbacks.onClose} />
  );
}
