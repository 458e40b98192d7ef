/** Refusals of replication, backup and restore. */
import type { RefusalInfo } from './refusal-info.ts';

export const dataProtectionRefusals = {
  'not-replicated': {
    title: 'The array is not replicated',
    reason: '{array} takes part in no replication.',
    next: 'Choose another array, or add "replication" to this one in the datacenter file.',
  },
  'replication-not-suspended': {
    title: 'The replication is not suspended',
    reason: '{array} already replicates to {target}, and catches up automatically.',
    next: '',
  },
  'replication-cannot-send': {
    title: 'The arrays cannot reach each other',
    reason: '{array} cannot send to {target}, because {why}.',
    next: 'Heal the fault, then resynchronize.',
  },
  'backup-pass-through': {
    title: 'The backup lacks a pass-through disk',
    reason:
      '{vm} cannot run without its pass-through disk {lun}, which is unavailable. A backup from the host does not contain such a disk.',
    next: 'Heal the fault that keeps {lun} unavailable, or present it to the host again.',
  },
  'volume-is-backed-up': {
    title: 'Another node is backing up the shared volume',
    reason: '{host} is backing up {other} on {lun}, and only one node at a time can back up a shared volume.',
    next: 'Wait until that backup has finished.',
  },
  'no-backup': {
    title: 'There is no backup',
    reason: '{vm} has never been backed up.',
    next: '',
  },
  'no-such-backup': {
    title: 'There is no such backup',
    reason: '{vm} has no backup with the number {backup}.',
    next: 'Choose one of its backups: {numbers}.',
  },
  'restore-not-needed': {
    title: 'The virtual machine is in use',
    reason:
      '{vm} is {state}, and its files are not lost. Only a virtual machine that has stopped can be restored.',
    next: 'Shut down the virtual machine first, if you want to go back to its backup.',
  },
  'restore-while-running': {
    title: 'The virtual machine has not stopped',
    reason: '{vm} is {state}. Only a virtual machine that has stopped can be restored.',
    next: 'Wait until its host disconnects the lost {LUN}, or turn the virtual machine off.',
  },
} as const satisfies Record<string, RefusalInfo>;
