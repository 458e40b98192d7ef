/** Refusals that concern checkpoints and virtual hard disks. */
import type { RefusalInfo } from './refusal-info.ts';

export const vmFileRefusals = {
  'unknown-checkpoint': {
    title: 'No such checkpoint',
    reason: '{vm} has no checkpoint {checkpoint}. Existing checkpoints: {known}.',
    next: 'Choose an existing checkpoint, or create one first.',
  },
  'checkpoint-name-taken': {
    title: 'The name is in use',
    reason: '{vm} already has a checkpoint named {checkpoint}.',
    next: 'Enter another name.',
  },
  'too-many-checkpoints': {
    title: 'Too many checkpoints',
    reason: '{vm} has {most} checkpoints, the maximum that Hyper-V allows for a virtual machine.',
    next: 'Remove a checkpoint, and wait until its files are merged. Before Windows Server 2012, {vm} must be off for that.',
  },
  'checkpoint-pass-through': {
    title: 'Pass-through disk',
    reason:
      '{vm} uses {lun} as a pass-through disk. Hyper-V cannot take checkpoints of such a disk; it can only be backed up from inside the guest.',
    next: 'Choose a virtual machine without pass-through disks.',
  },
  'no-space-for-checkpoint': {
    title: 'Not enough space for the memory',
    reason: 'The memory of {vm} needs {needMB} MB on {lun}, but only {freeMB} MB is free.',
    next: 'Free up space on {lun}, or shut down {vm} first, so that its memory does not have to be saved.',
  },
  'no-such-disk': {
    title: 'No such disk',
    reason: '{vm} has no disk {disk}. Existing disks: {known}.',
    next: 'Choose an existing disk.',
  },
  'disk-same-type': {
    title: 'Nothing to convert',
    reason: 'Disk {disk} of {vm} is already {type}.',
    next: 'Choose the other type, or another disk.',
  },
  'disk-differencing': {
    title: 'Differencing disk',
    reason: 'Disk {disk} of {vm} is a differencing disk, which always has the size of its parent disk.',
    next: 'Convert the disk to a fixed or dynamic disk first, then expand it.',
  },
  'disk-name-taken': {
    title: 'The name is in use',
    reason: '{vm} already has a disk named {disk}.',
    next: 'Enter another name.',
  },
  'disk-is-system': {
    title: 'System disk',
    reason: '{vm} boots from disk {disk}, so this disk cannot be removed.',
    next: 'Choose another disk.',
  },
  'no-such-place': {
    title: 'No such channel',
    reason: 'There is no channel {place}. Virtual machines have IDE 0:0 to 1:1 and SCSI 0:0 to 3:63.',
    next: 'Choose a free channel. If you do not choose one, the next free SCSI channel is used.',
  },
  'no-ide-controller': {
    title: 'No such channel',
    reason: '{vm} is of generation 2, which has no IDE controller.',
    next: 'Choose a SCSI channel.',
  },
  'place-taken': {
    title: 'The channel is in use',
    reason: '{place} of {vm} is already used by {by}.',
    next: 'Choose another channel, such as {free}.',
  },
  'lun-not-of-vm': {
    title: 'The {LUN} cannot be used for this virtual machine',
    reason:
      '{lun} does not move with {vm}, or is not mounted on its host. {LUN}s that {vm} can use: {known}.',
    next: 'Choose a {LUN} that {vm} can use.',
  },
  'no-space-for-disk': {
    title: 'Not enough space for the disk',
    reason: 'The disk needs {needMB} MB more on {lun}, but only {freeMB} MB is free.',
    next: 'Free up space on {lun} first.',
  },
  'files-not-reached': {
    title: 'The files cannot be reached',
    reason: '{host} cannot reach {lun}, which holds files of {vm}.',
    next: 'Check that the storage is running, that {host} has a path to it, and that the {LUN} is presented.',
  },
  'files-busy': {
    title: 'The files are in use',
    reason: 'The files of {vm} are in use: {host} is {state}.',
    next: 'Wait until {host} has finished. The Events view shows when.',
  },
} as const satisfies Record<string, RefusalInfo>;
