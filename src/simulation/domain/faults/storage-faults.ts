/** Faults of storage paths, LUNs, arrays and the witness. */
import { CONTROLLERS, type ControllerKey } from '../storage/controllers.ts';
import type { ArrayId, ClusterId, HostId, LunId } from '../ids.ts';
import { PATH_ROLES, type PathRole } from '../storage/mpio.ts';
import { SELF_ENDING_FAULT_LABELS } from './self-ending.ts';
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
    cause: '{host} lost a storage path',
    repair: 'Reconnect the storage path of {host}',
    rule: 'F-16',
    fields: {
      host: { is: 'host', label: 'Host' },
      path: { is: 'choice', label: 'Path', options: PATH_ROLES, defaultValue: 'active' },
    },
  },
  hostStorageLoss: {
    label: 'All storage paths lost',
    inject: 'Cut all storage paths',
    heal: 'Reconnect all storage paths',
    cause: '{host} lost all storage paths',
    problem: { severity: 'serious', text: 'has no working storage path' },
    repair: 'Reconnect the storage paths of {host}',
    rule: 'R-605',
    fields: { host: { is: 'host', label: 'Host' } },
  },
  lunPathLoss: {
    label: 'LUN unreachable from one host',
    inject: 'Remove the LUN from one host',
    heal: 'Present the LUN to the host again',
    cause: '{host} lost access to {lun}',
    repair: 'Present {lun} to {host} again',
    rule: 'F-17',
    fields: { host: { is: 'host', label: 'Host' }, lun: { is: 'lun', label: 'LUN' } },
  },
  lunLost: {
    label: 'LUN lost',
    inject: 'Remove the LUN from all hosts',
    heal: 'Present the LUN again',
    cause: '{lun} became unreachable from all hosts',
    problem: { severity: 'serious', text: 'cannot be reached from any host' },
    repair: 'Present {lun} to the hosts again',
    back: ['is back', 'are back'],
    rule: 'F-18',
    fields: { lun: { is: 'lun', label: 'LUN' } },
  },
  arrayDown: {
    label: 'Array down',
    inject: 'Turn the array off',
    heal: 'Turn the array on',
    cause: '{array} went down',
    problem: { severity: 'serious', text: 'is off', detail: 'no host can reach its LUNs' },
    repair: 'Turn on {array}',
    back: ['is back', 'are back'],
    rule: 'F-19',
    fields: { array: { is: 'array', label: 'Array' } },
  },
  controllerFailover: {
    label: 'Controller failover',
    inject: 'Fail one controller',
    heal: 'Replace the controller',
    cause: '{array} lost a controller',
    repair: 'Replace controller {controller} of {array}',
    rule: 'F-20',
    fields: {
      array: { is: 'array', label: 'Array' },
      controller: { is: 'choice', label: 'Controller', options: CONTROLLERS, defaultValue: 'A' },
    },
  },
  diskFailure: {
    label: SELF_ENDING_FAULT_LABELS.diskFailure,
    inject: 'Fail a disk in the array',
    heal: 'Replace the disk',
    cause: '{array} lost a disk',
    repair: 'Replace the failed disk of {array}',
    rule: 'R-617',
    fields: {
      array: { is: 'array', label: 'Array' },
      rebuildMs: {
        is: 'duration',
        label: 'Duration of the rebuild',
        min: 60_000,
        max: 86_400_000,
        defaultValue: 14_400_000,
      },
    },
  },
  secondDiskFailure: {
    label: SELF_ENDING_FAULT_LABELS.secondDiskFailure,
    inject: 'Fail a second disk in the array',
    heal: 'Replace the disks and restore the LUNs',
    cause: '{array} lost a second disk',
    repair: 'Replace the failed disks of {array}',
    rule: 'R-617',
    fields: { array: { is: 'array', label: 'Array' } },
  },
  witnessShareDown: {
    label: 'File share witness down',
    inject: 'Stop the file server of the witness',
    heal: 'Start the file server',
    cause: '{cluster} lost [its file share witness|their file share witnesses]',
    repair: 'Start the file server that hosts the witness share of {cluster}',
    rule: 'F-14',
    fields: { cluster: { is: 'cluster', label: 'Cluster' } },
  },
  witnessSlow: {
    label: 'Slow witness',
    inject: 'Slow down the witness',
    heal: 'Restore the normal speed of the witness',
    cause: 'the witness of {cluster} responded too slowly',
    repair: 'Repair the slow witness of {cluster}',
    rule: 'F-15',
    fields: {
      cluster: { is: 'cluster', label: 'Cluster' },
      answerMs: {
        is: 'duration',
        label: 'Response time of the witness',
        min: 1_000,
        max: 600_000,
        defaultValue: 90_000,
      },
    },
  },
  reservationStolen: {
    label: 'Reservation stolen',
    inject: 'Steal the reservation',
    heal: null,
    cause: '{lun} [was|were] reserved by a host outside the cluster',
    repair: null,
    rule: 'F-21',
    fields: { lun: { is: 'lun', label: 'LUN' } },
  },
  lunFill: {
    label: 'LUN filled',
    inject: 'Fill the LUN',
    heal: 'Delete the files',
    cause: '{lun} filled up',
    repair: 'Delete the files that fill {lun}',
    rule: 'F-23',
    fields: {
      lun: { is: 'lun', label: 'LUN' },
      freeMB: { is: 'megabytes', label: 'Free space left', min: 0, max: 1_048_576, defaultValue: 100 },
    },
  },
  dirtyVolume: {
    label: 'Volume dirty',
    inject: 'Mark the volume dirty',
    heal: null,
    cause: '{lun} [was|were] not dismounted cleanly',
    repair: null,
    rule: 'F-24',
    fields: {
      lun: { is: 'lun', label: 'LUN' },
      checkMs: {
        is: 'duration',
        label: 'Duration of Chkdsk',
        min: 1_000,
        max: 170_000,
        defaultValue: 20_000,
      },
    },
  },
  witnessDiskFail: {
    label: 'Witness disk failed',
    inject: 'Fail the witness disk',
    heal: 'Repair the witness disk',
    cause: '{cluster} lost [its witness disk|their witness disks]',
    repair: 'Repair the witness disk of {cluster}',
    rule: 'F-13',
    fields: { cluster: { is: 'cluster', label: 'Cluster' } },
  },
  prUnsupported: {
    label: 'Persistent reservations not supported',
    inject: 'Install firmware without persistent reservations',
    heal: 'Install firmware with persistent reservations',
    cause: '{array} stopped supporting persistent reservations',
    problem: {
      severity: 'warning',
      text: 'does not support persistent reservations',
      detail: 'its disks cannot move to another node',
    },
    repair: 'Update {array} to firmware that supports persistent reservations',
    rule: 'F-22',
    fields: { array: { is: 'array', label: 'Array' } },
  },
};
