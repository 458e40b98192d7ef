/** Refusals for paths of new LUNs, pass-through disks of new virtual machines, and maintenance of shared volumes. */
import { LETTERS } from '../../../simulation/domain/storage/drive-letters.ts';
import type { Change } from '../../../simulation/scenario/testing/small-file.ts';
import { R2, refused, type RefusedActionCase } from './row.ts';

const lun = (more: object) => ({ do: 'createLun', cluster: 'CLUSTER1', sizeMB: 64, ...more });
const machine = (more: object) => ({ do: 'createVm', name: 'NEW01', host: 'NODE1', ...more });
const START = { do: 'startVolumeMaintenance', lun: 'LUN2' };
const SHARED: Change[] = [R2, ['arrays[0].luns[2].kind', 'csv']];

export const REFUSED_OF_VOLUMES: RefusedActionCase[] = [
  refused('a 22nd drive letter', lun({ driveLetter: true }), 'letters-used-up driveLetter', {
    // LUN1 has a letter, and one is for the witness disk.
    before: LETTERS.slice(2).map(() => lun({ driveLetter: true })),
  }),
  refused('a letter for no host', { do: 'createLun', driveLetter: true }, 'letter-needs-owner driveLetter'),
  refused(
    'a letter and a mount point',
    lun({ driveLetter: true, mountedUnder: 'LUN1' }),
    'two-paths mountedUnder',
  ),
  refused(
    'a mount point on the witness disk',
    lun({ mountedUnder: 'Witness' }),
    'not-a-root-disk mountedUnder',
  ),
  refused(
    'a mount point for a machine outside of the cluster',
    machine({ highlyAvailable: false, mountedUnder: 'LUN1' }),
    'root-of-other-owner mountedUnder',
  ),
  refused(
    'a mount point on another node',
    machine({ mountedUnder: 'LUN2' }),
    'root-on-other-node mountedUnder',
  ),
  refused(
    'a path for an existing LUN',
    machine({ lun: 'Spare', driveLetter: true }),
    'choice-needs-new-lun driveLetter',
  ),
  refused(
    'a cluster file system on a single host',
    machine({ host: 'ALONE', newLunKind: 'cluster-file-system' }),
    'volume-needs-cluster newLunKind',
  ),
  refused('the LUN of another machine', machine({ passThrough: 'LUN1' }), 'not-for-pass-through passThrough'),
  refused(
    'one LUN for both',
    machine({ lun: 'Spare', passThrough: 'Spare' }),
    'not-for-pass-through passThrough',
  ),
  refused('a plain LUN', START, 'not-a-shared-volume lun'),
  refused('a volume in maintenance', START, 'volume-in-maintenance lun', {
    changes: SHARED,
    before: [START],
  }),
  refused('a volume in use', { do: 'stopVolumeMaintenance', lun: 'LUN2' }, 'volume-not-in-maintenance lun', {
    changes: SHARED,
  }),
];
