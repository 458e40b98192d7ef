/** The actions that run and migrate a virtual machine, and those on its checkpoints and disks. */
import { DISK_TYPES, LARGEST_DISK_MB } from '../machines/virtual-disks.ts';
import { FORECAST, id, labeled, text, whole, type Actions } from './field.ts';

export const DISK_SIZES = [1, LARGEST_DISK_MB] as const;
export const OWN_DISK_LABELS = { fixed: DISK_TYPES.fixed, dynamic: DISK_TYPES.dynamic };

const MIGRATION = { to: id('host'), forecast: FORECAST };
const CHECKPOINT = {
  checkpoint: text('plain', {
    min: 1,
    max: 100,
    inFile: { rule: 'label', description: 'Name of the checkpoint' },
  }),
};

const disk = text('plain', {
  min: 1,
  max: 100,
  description: 'Name of the disk',
  inFile: {
    rule: 'name',
    description: 'Name of the disk; the system disk is named after its virtual machine',
  },
});

export const MACHINE_ACTIONS = {
  quickMigrate: {
    on: 'vm',
    path: 'quick-migration',
    summary:
      'Quick migrate virtual machine: quick migration saves its state, moves it to another node and restores it there',
    fields: MIGRATION,
  },
  liveMigrate: {
    on: 'vm',
    path: 'live-migration',
    summary:
      'Live migrate virtual machine: live migration (2008 R2 or later) copies its memory to another node while it keeps running',
    fields: MIGRATION,
  },
  startVm: {
    on: 'vm',
    path: 'start',
    summary: 'Start virtual machine: the guest boots, or continues from its saved state',
  },
  shutDownVm: {
    on: 'vm',
    path: 'shutdown',
    summary: 'Shut down virtual machine: the integration components shut down its guest',
  },
  turnOffVm: {
    on: 'vm',
    path: 'turn-off',
    summary: 'Turn off virtual machine: the power is cut at once, and all data in memory is lost',
  },
  saveVm: {
    on: 'vm',
    path: 'save',
    summary:
      'Save virtual machine state: its memory is written to disk, and the next start continues from there',
  },
  pauseVm: {
    on: 'vm',
    path: 'pause',
    summary: 'Pause virtual machine: its processors stop, and its memory is kept',
  },
  resumeVm: {
    on: 'vm',
    path: 'resume',
    summary: 'Resume virtual machine: a paused virtual machine continues',
  },
  discardSavedState: {
    on: 'vm',
    path: 'discard-saved-state',
    summary: 'Discard saved state: all data in memory is lost, and the next start boots the guest',
  },
  createCheckpoint: {
    on: 'vm',
    path: 'create-checkpoint',
    summary:
      'New checkpoint: from then on, changes to the disks are written to separate files. From Windows Server 2016, it is a production checkpoint, which holds no memory',
    fields: {
      checkpoint: text('label', {
        max: 100,
        title: 'Name',
        description: 'A name that is unique among the checkpoints of this virtual machine',
      }),
      description: text('prose', { max: 200, defaultValue: '', description: 'Purpose of the checkpoint' }),
    },
  },
  restoreCheckpoint: {
    on: 'vm',
    path: 'restore-checkpoint',
    summary:
      'Restore checkpoint: the virtual machine is turned off, and changes that are not in a checkpoint are lost',
    fields: CHECKPOINT,
  },
  deleteCheckpoint: {
    on: 'vm',
    path: 'delete-checkpoint',
    summary:
      'Remove checkpoint: its files are merged; before Windows Server 2012, only while the virtual machine is off',
    fields: CHECKPOINT,
  },
  addDisk: {
    on: 'vm',
    path: 'add-disk',
    summary:
      'Add virtual hard disk: a new disk is created, then attached. On 2008 R2 or later, the virtual machine can keep running if the disk is on SCSI',
    fields: {
      disk: text('fileName', {
        title: 'Name',
        description: 'File name of the disk; must be unique within the virtual machine',
      }),
      type: labeled(OWN_DISK_LABELS, {
        defaultValue: 'fixed',
        description: 'A fixed disk takes its full size at once; a dynamic disk grows as data is written',
      }),
      sizeMB: whole(DISK_SIZES, { unit: 'MB', description: 'Size that the guest sees' }),
      place: text('place', {
        title: 'Channel',
        description: 'Bus, controller and position, such as SCSI 0:1',
        orNull: 'next free SCSI channel',
      }),
      lun: id('lun', { description: 'LUN that stores the file', orNull: 'same LUN as the system disk' }),
    },
  },
  removeDisk: {
    on: 'vm',
    path: 'remove-disk',
    summary: 'Remove virtual hard disk: the disk is detached, and its file is deleted',
    fields: { disk },
  },
  convertDisk: {
    on: 'vm',
    path: 'convert-disk',
    summary:
      'Convert virtual hard disk: the virtual machine must be off. The disk is copied to a new file of the other type; a differencing disk is merged with its parent',
    fields: { disk, type: labeled(OWN_DISK_LABELS, { description: 'New type' }) },
  },
  expandDisk: {
    on: 'vm',
    path: 'expand-disk',
    summary:
      'Expand virtual hard disk: the virtual machine must be off, unless the disk is on SCSI in Windows Server 2012 R2 or later. Its guest then shows the new space as unallocated',
    fields: { disk, sizeMB: whole(DISK_SIZES, { unit: 'MB', description: 'New size' }) },
  },
} as const satisfies Actions;
