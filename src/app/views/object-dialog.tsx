/** The dialogs of other views that the menus of the Overview open. */
import type { LunDialogOf } from '../../console/features/storage/lun-actions.ts';
import type { VmDialogOf } from '../../console/features/virtual-machines/actions/selection-actions.ts';
import type { PropertiesCallbacks } from '../../console/features/virtual-machines/properties/properties-dialog.tsx';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';

const VmDialog = lazyComponent(
  async () => (await import('../../console/features/virtual-machines/actions/vm-dialog.tsx')).VmDialog,
);
const LunDialog = lazyComponent(
  async () => (await import('../../console/features/storage/lun-dialog.tsx')).LunDialog,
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
