/** The entries that open a form for one virtual machine. */
import type { CommandName } from '../../../api-hooks/run-action.tsx';
import { offerText, type OfferedAction } from '../../../../simulation/domain/forecasts/offers.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import type { Action } from '../../../ui/menus/action.ts';
import type { IconName } from '../../../ui/controls/icons.tsx';

export type OpenForm = (name: CommandName, on: string) => void;

/** `blocked` is the reason why none of the forms can be opened. */
export const vmForms = (vm: Vm, open: OpenForm, blocked: string | undefined) => {
  const form = (id: OfferedAction, label: string, icon: IconName, on: string | null = vm.id): Action => ({
    id,
    label,
    icon,
    disabled:
      blocked ??
      (on === null ? `${vm.name} is not highly available, so it has no such settings.` : undefined),
    asks: on === null ? undefined : offerText(id, on),
    run: () => open(id, vm.id),
  });
  const create = form('createCheckpoint', 'New checkpoint…', 'camera');
  const checkpoints: Action = {
    id: 'checkpoints',
    label: 'Checkpoints',
    icon: 'camera',
    disabled: blocked,
    items: [
      create,
      form('restoreCheckpoint', 'Restore checkpoint…', 'rewind'),
      form('deleteCheckpoint', 'Remove checkpoint…', 'remove'),
    ],
  };
  return {
    checkpoints: vm.checkpoints.some(({ deleted }) => !deleted) ? checkpoints : create,
    guestCluster: vm.guestCluster
      ? form('failOverApplication', 'Fail over application…', 'cluster', vm.guestCluster)
      : form('createGuestCluster', 'Create guest cluster…', 'cluster'),
    copies: [
      { ...form('cloneVm', 'Clone…', 'vm'), separatorBefore: true },
      form('createTemplate', 'New template…', 'library'),
      form('storeVm', 'Store in library…', 'library'),
    ],
    memory: form('configureMemory', 'Change memory…', 'vm'),
    // Listed only while there is a version to upgrade.
    version: vm.configurationVersion
      ? [form('updateVmVersion', 'Upgrade configuration version…', 'settings')]
      : [],
    backup: [form('backUpVm', 'Back up…', 'camera'), form('restoreVm', 'Restore from backup…', 'rewind')],
    cluster: [
      vm.group
        ? form('removeHighAvailability', 'Remove high availability…', 'cluster')
        : form('makeHighlyAvailable', 'Make highly available…', 'cluster'),
      form('configureGroup', 'Failover and failback settings…', 'cluster', vm.group),
      form('configureResource', 'Resource policies…', 'heart', vm.resource),
    ],
    disks: [
      form('addDisk', 'Add virtual hard disk…', 'add'),
      ...(vm.disks.length > 1 ? [form('removeDisk', 'Remove virtual hard disk…', 'remove')] : []),
      form('convertDisk', 'Convert virtual hard disk…', 'lun'),
      form('expandDisk', 'Expand virtual hard disk…', 'lun'),
    ],
  };
};
