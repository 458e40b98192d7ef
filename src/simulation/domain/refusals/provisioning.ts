/** Refusals of creating virtual machines and of changing the library. */
import type { RefusalInfo } from './refusal-info.ts';

export const provisioningRefusals = {
  'unknown-library-item': {
    title: 'No such library item',
    reason: 'The library has no item {id}.',
    next: 'Choose an item from the Library view.',
  },
  'wrong-library-item': {
    title: 'The library item cannot be used here',
    reason: 'The item {item} is not {needed}.',
    next: 'Choose {needed}.',
  },
  'vm-name-taken': {
    title: 'The name is in use',
    reason: 'There is already a virtual machine named {vm}.',
    next: 'Enter another name.',
  },
  'library-name-taken': {
    title: 'The name is in use',
    reason: 'The library already has an item named {item}, or is receiving one.',
    next: 'Use another name, or remove {item} from the library first.',
  },
  'library-item-in-use': {
    title: 'The library item is in use',
    reason: '{vm} is using {item}.',
    next: 'Wait until {vm} is created or, for an ISO image, eject it first.',
  },
  'copy-blocked': {
    title: 'The files cannot be copied',
    reason: 'The files cannot be copied, because {why}.',
    next: 'Heal the fault of the host or its management network first, or choose another host.',
  },
  'guest-needs-generation-1': {
    title: 'The guest does not support generation 2',
    reason: '{guest} cannot boot in a virtual machine of generation 2.',
    next: 'Choose generation 1, or a newer operating system.',
  },
  'guest-differs': {
    title: 'Another operating system is installed',
    reason: '{item} contains {installed}, not {wanted}.',
    next: 'Choose {installed}, or begin with a blank disk.',
  },
  'guest-too-new': {
    title: 'The hosts do not support this operating system',
    reason: '{guest} needs a host with {version} or later, and the newest host runs {os}.',
    next: 'Choose an earlier operating system.',
  },
  'only-for-blank-disk': {
    title: 'The disk comes from the library',
    reason: 'The new virtual machine gets the disk of {item}, with its size and type.',
    next: 'Remove this value, and expand or convert the disk afterward.',
  },
  'host-lacks-memory': {
    title: 'Not enough memory',
    reason: '{vm} needs {needMB} MB of memory, but only {freeMB} MB is free on {host}.',
    next: 'Choose less memory or another host, or stop a virtual machine on {host}.',
  },
  'host-unfit': {
    title: 'The host cannot take the virtual machine',
    reason: '{host} cannot take {vm}: {why}.',
    next: 'Choose another host.',
  },
  'lun-unfit': {
    title: 'The {LUN} cannot be used',
    reason: '{lun} cannot hold the files of {vm}: {why}.',
    next: 'Choose another {LUN}, or a new one.',
  },
  'no-space-for-vm': {
    title: 'Not enough space on the {LUN}',
    reason: 'The disks and the memory file of {vm} need {needMB} MB, but only {freeMB} MB is free on {lun}.',
    next: 'Choose another {LUN} or a new one, or extend {lun} first.',
  },
  'two-luns': {
    title: 'Two {LUN}s were chosen',
    reason: 'A new virtual machine goes to an existing {LUN} or to a new one, not to both.',
    next: 'Choose only one of the two.',
  },
  'vm-must-be-off': {
    title: 'The virtual machine is not stopped',
    reason: '{vm} is {state}. Only a stopped virtual machine can be copied to the library.',
    next: 'Shut down {vm}, or discard its saved state.',
  },
  'vm-not-storable': {
    title: 'The virtual machine cannot be stored',
    reason: '{vm} has {what}, which the library cannot keep.',
    next: 'Remove that first, or create a template from {vm} instead.',
  },
} as const satisfies Record<string, RefusalInfo>;
