/** The rules of the actions that change or delete a virtual machine. */
import { deleteVm } from './delete-vm.ts';

export const lifecycleRules = { deleteVm };
