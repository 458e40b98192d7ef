/** Refused actions of replication, backup and restore, and on a guest's note. */
import type { Change } from '../../../simulation/scenario/testing/small-file.ts';
import { fault, R2, refused, type RefusedActionCase } from './row.ts';

const COPY = {
  name: 'ARRAY2',
  site: 'B',
  model: 'Copy',
  disks: 15,
  raid: 'RAID-5',
  writeMBs: 200,
  readMBs: 200,
  iops: 1_000,
  luns: [],
};

const replicated = (suspended: boolean): Change[] => [
  ['sites', [{ name: 'A' }, { name: 'B' }]],
  ['siteLinks', [{ name: 'Line', between: ['A', 'B'], mbits: 20, km: 50 }]],
  ...[0, 1, 2, 3].map((i): Change => [`hosts[${i}].site`, 'A']),
  ['arrays[0].site', 'A'],
  ['arrays[0].replication', { to: 'ARRAY2', kind: 'asynchronous', suspended }],
  ['arrays[1]', COPY],
];

const configure = (more: object) => ({ do: 'configureReplication', array: 'ARRAY1', ...more });
const resync = { do: 'resyncReplication', array: 'ARRAY2' };
const backUp = (vm: string) => ({ do: 'backUpVm', vm });
const restore = { do: 'restoreVm', vm: 'SQL01' };
const BACKED_UP: Change[] = [['vms[0].backupAgeHours', 10]];

export const REFUSED_OF_DATA_PROTECTION: RefusedActionCase[] = [
  refused('an array without a copy', configure({ kind: 'scheduled' }), 'not-replicated array'),
  refused('the settings that it has', configure({ linkMbits: 20 }), 'nothing-to-change kind', {
    changes: replicated(false),
  }),
  refused('too short an interval', configure({ intervalMinutes: 1 }), 'amount-out-of-range intervalMinutes', {
    changes: replicated(false),
    pastReader: true,
  }),
  refused('a replication that sends', resync, 'replication-not-suspended array', {
    changes: replicated(false),
  }),
  refused('a copy that is off', resync, 'replication-cannot-send array', {
    changes: replicated(true),
    before: [fault('arrayDown', { array: 'ARRAY2' })],
  }),
  refused('a backup in progress', backUp('SQL01'), 'operation-pending vm', { before: [backUp('SQL01')] }),
  refused('a lost pass-through disk', restore, 'backup-pass-through vm', {
    before: [fault('lunLost', { lun: 'Spare' })],
    changes: [
      ...BACKED_UP,
      ['vms[0].luns', ['LUN1', 'Spare']],
      ['vms[0].disks', [{ type: 'fixed' }, { type: 'pass-through' }]],
    ],
  }),
  refused('a shared volume that another node backs up', backUp('WEB01'), 'volume-is-backed-up vm', {
    changes: [
      R2,
      ['arrays[0].luns[1]', { name: 'LUN1', sizeMB: 204_800, kind: 'csv' }],
      ['vms[1].luns', ['LUN1']],
    ],
    before: [backUp('SQL01')],
  }),
  refused(
    'a note of 201 characters',
    { do: 'writeNote', vm: 'SQL01', note: 'x'.repeat(201) },
    'note-too-long note',
    { pastReader: true },
  ),
  refused(
    'typing into a paused guest',
    { do: 'writeNote', vm: 'SQL01', note: 'x' },
    'guest-takes-no-input vm',
    { before: [{ do: 'pauseVm', vm: 'SQL01' }] },
  ),
  refused('saving without a disk', { do: 'saveNote', vm: 'SQL01' }, 'note-waits-for-disk vm', {
    before: [fault('lunLost', { lun: 'LUN1' }, '55s')],
  }),
  refused('a backup that was never made', { ...restore, backup: 2 }, 'no-such-backup backup', {
    changes: BACKED_UP,
  }),
  refused('no backup', restore, 'no-backup vm'),
  refused('a virtual machine that works', restore, 'restore-not-needed vm', { changes: BACKED_UP }),
  refused('a guest that still waits for its disk', restore, 'restore-while-running vm', {
    changes: BACKED_UP,
    before: [fault('lunLost', { lun: 'LUN1' }, '55s')],
  }),
];
