import { HIDDEN } from '../../../simulation/domain/terms/hidden.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import type { Action } from '../../ui/menus/action.ts';

/** The Connect entry for every card, menu and action list. `isRedacted`: a drill hides the guest. */
export const connectAction = (
  vm: VmId,
  { isRedacted, onConnect }: { isRedacted: boolean; onConnect: (vm: VmId) => void },
): Action => ({
  id: 'connect',
  label: 'Connect',
  icon: 'screen',
  disabled: isRedacted ? HIDDEN.guest : undefined,
  run: () => onConnect(vm),
});
