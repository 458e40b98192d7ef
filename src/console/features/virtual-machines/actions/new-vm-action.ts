import type { CommandName } from '../../../api-hooks/run-action.tsx';
import type { Action } from '../../../ui/menus/action.ts';

export const newVmAction = (
  onCommand: (name: CommandName, on: null) => void,
  readOnly: string | undefined,
): Action => ({
  id: 'createVm',
  label: 'New virtual machine…',
  icon: 'add',
  disabled: readOnly,
  run: () => onCommand('createVm', null),
});
