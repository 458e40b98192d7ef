/** The rules of the actions that change or delete a virtual machine. */
import { makeHighlyAvailable, removeHighAvailability } from './availability.ts';
import { deleteVm } from './delete-vm.ts';

export const lifecycleRules = { makeHighlyAvailable, removeHighAvailability, deleteVm };
