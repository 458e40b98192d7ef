/** Faults of storage paths, LUNs, arrays and the witness. */
import { CONTROLLERS, type ControllerKey } from '../storage/controllers.ts';
import type { ArrayId, ClusterId, HostId, LunId } from '../ids.ts';
import { PATH_ROLES, type PathRole } from '../storage/mpio.ts';
import { END_ALONE } from './end-alone.ts';
import type { CatalogueOf } from './fault-info.ts';

export type StorageFaults = {
  storagePathLoss: { host: HostId; path: PathRole };
  hostStorageLoss: { host: HostId };
  lunPathLoss: { host: HostId; lun: LunId };
  lunLost: { lun: LunId };
  arrayDown: { array: ArrayId };
  controllerFailover: { array: ArrayId; controller: ControllerKey };
  diskFailure: { array: ArrayId; rebuildMs: number };
  secondDiskFailure: { array: ArrayId };
  witnessShareDown: { cluster: ClusterId };
  witnessSlow: { cluster: ClusterId; answerMs: number };
  reservationStolen: { lun: LunId };
  lunFill: { lun: LunId; freeMB: number };
  dirtyVolume: { lun: LunId; checkMs: number };
  witnessDiskFail: { cluster: ClusterId };
  prUnsupported: { array: ArrayId };
};

export const STORAGE_FAULTS: CatalogueOf<StorageFaults> = {
  storagePathLoss: {
    label: 'Storage path lost',
    inject: 'Cut one storage path',
    heal: 'Reconnect the storage path',
    rule: 'F-16',
    fields: {
      host: { is: 'host', label: 'Host' },
      path: { is: 'choice', label: 'Path', options: PATH_ROLES, usual: 'active' },
    },
  },
  hostStorageLoss: {
    label: 'All storage paths lost',
    inject: 'Cut all storage paths',
    heal: 'Reconnect all storage paths',
    rule: 'R-605',
    fields: { host: { is: 'host', label: 'Host' } },
  },
  lunPathLoss: {
    label: 'LUN unreachable from one host',
    inject: 'Remove the LUN from one host',
    heal: 'Present the LUN to the host again',
    rule: 'F-17',
    fields: { host: { is: 'host', label: 'Host' }, lun: { is: 'lun', label: 'LUN' } },
  },
  lunLost: {
    label: 'LUN lost',
    inject: 'Remove the LUN from all hosts',
    heal: 'Present the LUN again',
    rule: 'F-18',
    fields: { lun: { is: 'lun', label: 'LUN' } },
  },
  arrayDown: {
    label: 'Array down',
    inject: 'Turn the array off',
    heal: 'Turn the array on',
    rule: 'F-19',
    fields: { array: { is: 'array', label: 'Array' } },
  },
  controllerFailover: {
    label: 'Controller failover',
    inject: 'Fail one controller',
    heal: 'Replace the controller',
    rule: 'F-20',
    fields: {
      array: { is: 'array', label: 'Array' },
      controller: { is: 'choice', label: 'Controller', options: CONTROLLERS, usual: 'A' },
    },
  },
  diskFailure: {
    label: END_ALONE.diskFailure,
    inject: 'Fail a disk in the array',
    heal: 'Replace the disk',
    rule: 'R-617',
    fields: {
      array: { is: 'array', label: 'Array' },
      rebuildMs: {
        is: 'duration',
        label: 'Duration of the rebuild',
        least: 60_000,
        most: 86_400_000,
        usual: 14_400_000,
      },
    },
  },
  secondDiskFailure: {
    label: END_ALONE.secondDiskFailure,
    inject: 'Fail a second disk in the array',
    heal: 'Replace the disks and restore the LUNs',
    rule: 'R-617',
    fields: { array: { is: 'array', label: 'Array' } },
  },
  witnessShareDown: {
    label: 'File share witness down',
    inject: 'Stop the file server of the witness',
    heal: 'Start the file server',
    rule: 'F-14',
    fields: { cluster: { is: 'cluster', label: 'Cluster' } },
  },
  witnessSlow: {
    label: 'Slow witness',
    inject: 'Slow down the witness',
    heal: 'Restore the normal speed of the witness',
    rule: 'F-15',
    fields: {
      cluster: { is: 'cluster', label: 'Cluster' },
      answerMs: {
        is: 'duration',
        label: 'Response time of the witness',
        least: 1_000,
        most: 600_000,
        usual: 90_000,
      },
    },
  },
  reservationStolen: {
    label: 'Reservation stolen',
    inject: 'Steal the reservation',
    heal: null,
    rule: 'F-21',
    fields: { lun: { is: 'lun', label: 'LUN' } },
  },
  lunFill: {
    label: 'LUN filled',
    inject: 'Fill the LUN',
    heal: 'Delete the files',
    rule: 'F-23',
    fields: {
      lun: { is: 'lun', label: 'LUN' },
      freeMB: { is: 'megabytes', label: 'Free space left', least: 0, most: 1_048_576, usual: 100 },
    },
  },
  dirtyVolume: {
    label: 'Volume dirty',
    inject: 'Mark the volume dirty',
    heal: null,
    rule: 'F-24',
    fields: {
      lun: { is: 'lun', label: 'LUN' },
      checkMs: { is: 'duration', label: 'Duration of Chkdsk', least: 1_000, most: 170_000, usual: 20_000 },
    },
  },
  witnessDiskFail: {
    label: 'Witness disk failed',
    inject: 'Fail the witness disk',
    heal: 'Repair the witness disk',
    rule: 'F-13',
    fields: { cluster: { is: 'cluster', label: 'Cluster' } },
  },
  prUnsupported: {
    label: 'Persistent reservations not supported',
    inject: 'Install firmware without persistent reservations',
    heal: 'Install firmware with persistent reservations',
    rule: 'F-22',
    fields: { array: { is: 'array', label: 'Array' } },
  },
};
