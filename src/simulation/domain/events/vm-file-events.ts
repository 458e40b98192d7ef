/** Events about the files of virtual machines: checkpoints and virtual hard disks. */
import type { SimEventInfo } from '../events.ts';

export const vmFileEvents = {
  // checkpoints
  //
  checkpointTaken: {
    area: 'vm',
    level: 'info',
    text: 'checkpoint {checkpoint} of {vm} was created',
  },
  //
  checkpointFailed: {
    area: 'vm',
    level: 'error',
    text: 'checkpoint {checkpoint} of {vm} could not be created',
  },
  //
  checkpointRestored: {
    area: 'vm',
    level: 'warning',
    text: '{vm} was restored to checkpoint {checkpoint}, and everything written since then was lost',
  },
  //
  checkpointDeleted: {
    area: 'vm',
    level: 'info',
    text: 'checkpoint {checkpoint} of {vm} was removed',
  },
  //
  checkpointUnsupported: {
    area: 'vm',
    level: 'warning',
    text: '{vm} should not be restored to a checkpoint: {why}',
  },
  //
  controllerWentBack: {
    area: 'vm',
    level: 'error',
    text: '{vm} is a domain controller and was restored to an earlier state: its replication partners will reject its changes (USN rollback)',
  },
  // R-1407
  controllerCatchesUp: {
    area: 'vm',
    level: 'warning',
    text: '{vm} is a domain controller and has a new VM-GenerationID: its replication partners will bring it up to date, and changes that only {vm} had are lost',
  },
  //
  mergeStarted: {
    area: 'disk',
    level: 'info',
    text: '{host} is merging the files of checkpoint {checkpoint} of {vm}: {megabytes} MB',
    event: { id: 19070, log: 'Hyper-V-VMMS' },
  },
  //
  mergeCompleted: {
    area: 'disk',
    level: 'info',
    text: 'the files of checkpoint {checkpoint} of {vm} were merged',
    event: { id: 19080, log: 'Hyper-V-VMMS' },
  },
  //
  mergeInterrupted: {
    area: 'disk',
    level: 'warning',
    text: 'merging checkpoint {checkpoint} of {vm} on {host} was interrupted and starts again when the virtual machine is off',
    event: { id: 19090, log: 'Hyper-V-VMMS' },
  },
  //
  mergeNeedsRoom: {
    area: 'disk',
    level: 'error',
    text: 'checkpoint {checkpoint} of {vm} was not merged: {needMB} MB needed on {lun}, {freeMB} MB free',
    event: { id: 19100, log: 'Hyper-V-VMMS' },
  },

  // virtual hard disks
  //
  diskConverting: {
    area: 'disk',
    level: 'info',
    text: '{host} is converting disk {disk} of {vm} on {lun} to a {type} disk: {megabytes} MB',
  },
  //
  diskConverted: {
    area: 'disk',
    level: 'info',
    text: 'disk {disk} of {vm} on {lun} was converted to a {type} disk; its file uses {megabytes} MB',
  },
  //
  diskExpanding: {
    area: 'disk',
    level: 'info',
    text: '{host} is expanding disk {disk} of {vm} on {lun} to {megabytes} MB',
  },
  //
  diskExpanded: {
    area: 'disk',
    level: 'info',
    text: 'disk {disk} of {vm} on {lun} was expanded to {megabytes} MB; the new space is unallocated in the guest',
  },
  //
  diskWorkInterrupted: {
    area: 'disk',
    level: 'error',
    text: 'the {work} of disk {disk} of {vm} on {lun} was interrupted on {host}; the disk is unchanged',
  },
  //
  diskCreating: {
    area: 'disk',
    level: 'info',
    text: '{host} is creating disk {disk} for {vm} on {lun}: {type}, {megabytes} MB',
  },
  //
  diskCreated: {
    area: 'disk',
    level: 'info',
    text: 'the file of disk {disk} for {vm} was created on {lun}',
  },
  //
  diskAttached: {
    area: 'disk',
    level: 'info',
    text: 'disk {disk} was attached to {vm} at {place}; the guest sees a new disk without a volume',
  },
  //
  diskNotAdded: {
    area: 'disk',
    level: 'error',
    text: 'disk {disk} was not added to {vm}: {why}; its file on {lun} was deleted',
  },
  //
  diskRemoved: {
    area: 'disk',
    level: 'info',
    text: 'disk {disk} was removed from {vm}, and its file on {lun} was deleted',
  },
  //
  vmDiskInUse: {
    area: 'vm',
    level: 'error',
    text: '{vm} could not be started on {host} while {why}',
    event: { id: 12010, log: 'Hyper-V-Worker' },
    resourceEvent: 21107,
  },
} as const satisfies Record<string, SimEventInfo>;
