/** Events about host-level backups and restores. */
import type { SimEventInfo } from '../events.ts';

const ofVm = (level: SimEventInfo['level'], text: string) => ({ area: 'vm', level, text }) as const;

export const backupEvents = {
  // R-1121
  backupSaves: ofVm('warning', '{vm} must be saved for its backup: {why}'),
  // R-1120
  backupReading: ofVm(
    'info',
    '{host} took a snapshot of {vm} and is copying {megabytes} MB to the backup server',
  ),
  // R-1120
  backupCompleted: ofVm('info', '{vm} was backed up'),
  // R-1127
  backupExpired: ofVm('info', 'the retention removed backup {number} of {vm}, which was {age} old'),
  // R-1623
  backupLacksDisk: ofVm('warning', 'the backup of {vm} does not contain its pass-through disk {lun}'),
  // R-1123
  backupFailed: ofVm('error', 'the backup of {vm} failed: {why}'),
  // R-1122
  volumeRedirectedForBackup: {
    area: 'disk',
    level: 'error',
    text: '{host} redirects its I/O to {lun} through {coordinator} during a backup, which is harmless',
    event: { id: 5121, log: 'System' },
  },
  // R-1124
  restoreWriting: ofVm('info', '{host} is copying the backup of {vm} to {lun}: {megabytes} MB'),
  // R-1124
  backupRestored: ofVm('warning', '{vm} was restored from its backup to {lun}: {lost} was lost'),
  // R-1623
  restoreLacksDisk: ofVm(
    'warning',
    'the pass-through disk {lun} was not restored, and may not match the other disks of {vm}',
  ),
  // R-1124
  restoredVmAvailable: ofVm('info', 'users can work with {vm} again, {downtime} after it went down'),
  // R-1123
  restoreFailed: ofVm('error', 'the restore of {vm} failed: {why}'),
} as const satisfies Record<string, SimEventInfo>;
