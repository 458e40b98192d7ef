/** Events about groups, resources and disks. */
import type { SimEventInfo } from '../events.ts';

export const groupEvents = {
  //
  groupTakenOver: {
    area: 'group',
    level: 'warning',
    text: '{node} took over {group}{from}',
  },
  //
  groupStranded: {
    area: 'group',
    level: 'error',
    text: '{group} stays Offline: none of its possible owners is available',
  },
  //
  groupStaysOffline: {
    area: 'group',
    level: 'info',
    text: '{group} stays Offline until an administrator brings it Online',
  },
  //
  groupMoving: {
    area: 'group',
    level: 'info',
    text: '{group} is moving from {from} to {node}',
  },
  //
  groupMeetsRival: {
    area: 'group',
    level: 'warning',
    text: '{group} is moving to {node}, which already hosts {others} with the same anti-affinity class',
  },
  //
  groupFailingBack: {
    area: 'group',
    level: 'info',
    text: '{group} is failing back from {from} to {node}',
    event: { id: 1154, log: 'FailoverClustering/Operational' },
  },
  //
  failbackWindowOpened: {
    area: 'group',
    level: 'info',
    text: 'the failback time window of {group} opened',
  },
  // F-30
  resourceHangs: {
    area: 'group',
    level: 'warning',
    text: '{resource} on {node} no longer responds to health checks; its resource monitor is terminated after {seconds} s',
  },
  // F-30
  resourceDeadlocked: {
    area: 'group',
    level: 'error',
    text: '{resource} on {node} exceeded its deadlock timeout, and its resource monitor is restarting',
    event: { id: 1230, log: 'System' },
  },
  // F-30
  monitorEnded: {
    area: 'group',
    level: 'critical',
    text: 'a resource monitor on {node} was terminated and is restarting, and every resource in it failed',
    event: { id: 1146, log: 'System' },
  },
  groupConfigured: { area: 'group', level: 'info', text: 'the settings of {group} were changed ({what})' },
  resourceConfigured: {
    area: 'group',
    level: 'info',
    text: 'the policies or possible owners of {resource} were changed',
  },
  /** No rule emits this event. It exists for histories and files of earlier versions. */
  //
  groupStaysOnline: {
    area: 'group',
    level: 'error',
    text: '{group} stays Online on {node}: {vm} {why} and cannot be shut down',
    event: { id: 1155, log: 'System' },
    resourceEvent: 21108,
  },
  //
  moveNotCompleted: {
    area: 'group',
    level: 'warning',
    text: 'the move of {group} to {node} did not complete',
    event: { id: 1155, log: 'System' },
  },
  groupOwnerChanged: { area: 'group', level: 'info', text: '{group} is now owned by {node}' },
  groupGoingOnline: {
    area: 'group',
    level: 'info',
    text: '{group} is coming online on {node}',
    event: { id: 1200, log: 'FailoverClustering/Operational' },
  },
  groupOnline: {
    area: 'group',
    level: 'info',
    text: '{group} came online on {node}{but}',
    event: { id: 1201, log: 'FailoverClustering/Operational' },
  },
  groupGoingOffline: {
    area: 'group',
    level: 'info',
    text: '{group} is going offline on {node}',
    event: { id: 1203, log: 'FailoverClustering/Operational' },
  },
  groupOffline: {
    area: 'group',
    level: 'info',
    text: '{group} went offline',
    event: { id: 1204, log: 'FailoverClustering/Operational' },
  },
  //
  groupPartial: {
    area: 'group',
    level: 'error',
    text: '{group} did not come online completely on {node}',
    event: { id: 1205, log: 'System' },
  },
  //
  groupFailingOver: {
    area: 'group',
    level: 'info',
    text: '{group} is failing over from {from} to {node}',
    event: { id: 1153, log: 'FailoverClustering/Operational' },
  },
  //
  groupFailed: {
    area: 'group',
    level: 'error',
    text: '{group} stays Failed on {node}: {reason}; {next}',
    event: { id: 1254, log: 'System' },
  },
  //
  groupIncomplete: {
    area: 'group',
    level: 'error',
    text: '{group} is only partially online on {node}',
    event: { id: 1205, log: 'System' },
  },
  //
  resourceLeftFailed: {
    area: 'group',
    level: 'warning',
    text: '{resource} stays Failed on {node}, as set in its policies; {next}',
  },
  //
  resourceStaysFailed: {
    area: 'group',
    level: 'warning',
    text: '{resource} stays Failed on {node} until {until}',
  },
  //
  resourceRetried: {
    area: 'group',
    level: 'info',
    text: 'the cluster is trying to bring {resource} online again on {node}',
  },
  //
  groupRetried: {
    area: 'group',
    level: 'info',
    text: 'the cluster is trying to bring {group} online again on {node}',
  },
  //
  groupNotStarted: {
    area: 'group',
    level: 'warning',
    text: '{group} stays Offline on {node}: the group is not set to start automatically',
  },
  //
  resourceRestarting: {
    area: 'group',
    level: 'info',
    text: '{resource} is restarting on {node}',
  },
  //
  resourceFailed: {
    area: 'group',
    level: 'error',
    text: '{resource} failed on {node}: {reason}',
    event: { id: 1069, log: 'System' },
    resourceEvent: 21502,
  },
  configurationOnline: {
    area: 'group',
    level: 'info',
    text: 'the configuration of {vm} was registered on {node}',
    event: { id: 21120, log: 'Hyper-V-High-Availability' },
  },
  configurationOffline: {
    area: 'group',
    level: 'info',
    text: 'the configuration of {vm} was unregistered from {node}',
  },
  // F-29
  configurationForcedOff: {
    area: 'group',
    level: 'error',
    text: 'the configuration of {vm} could not be unregistered from {node}: the Virtual Machine Management service is not running there',
    event: { id: 21104, log: 'Hyper-V-High-Availability' },
  },
  //
  diskReserved: { area: 'disk', level: 'info', text: '{host} reserved {lun}' },
  diskOnline: { area: 'disk', level: 'info', text: '{lun} came online on {host}' },
  diskOffline: {
    area: 'disk',
    level: 'info',
    text: '{lun} went offline on {host}, and its reservation was released',
  },
  //
  diskFenced: {
    area: 'disk',
    level: 'error',
    text: '{host} lost the reservation on {lun} to another node',
    event: { id: 1038, log: 'System' },
  },
  // F-21
  reservationStolen: {
    area: 'disk',
    level: 'warning',
    text: 'a host outside the cluster took the reservation on {lun} from {host}',
  },
  lunFilled: { area: 'disk', level: 'warning', text: '{lun} was filled with files: {freeMB} MB free' },
  lunEmptied: { area: 'disk', level: 'info', text: 'files on {lun} were deleted: {freeMB} MB free' },
  // F-23
  lunLow: {
    area: 'disk',
    level: 'warning',
    text: '{lun} is running out of space: {freeMB} MB free',
    event: { id: 16050, log: 'Hyper-V-VMMS' },
  },
  // F-23
  lunFull: {
    area: 'disk',
    level: 'error',
    text: '{lun} ran out of space: {freeMB} MB free; Hyper-V pauses the affected virtual machines',
  },
  // F-23
  lunHasSpace: {
    area: 'disk',
    level: 'info',
    text: '{lun} has enough space again: {freeMB} MB free',
  },
  // F-17
  diskLost: {
    area: 'disk',
    level: 'error',
    text: '{host} unexpectedly lost the reservation on {lun}',
    event: { id: 1038, log: 'System' },
  },
  //
  diskNotFound: {
    area: 'disk',
    level: 'error',
    text: '{lun} could not be brought online on {host}: the host has no path to the LUN',
    event: { id: 1034, log: 'System' },
  },
  // F-22
  diskNotReserved: {
    area: 'disk',
    level: 'error',
    text: '{lun} could not be brought online on {host}: the storage array does not support persistent reservations',
  },
  diskChecked: {
    area: 'disk',
    level: 'warning',
    text: '{lun} was not dismounted cleanly: Chkdsk runs for {seconds} s before the disk comes online',
    event: { id: 1066, log: 'System' },
  },
  addressOnline: { area: 'group', level: 'info', text: '{resource} came online on {node}' },
} as const satisfies Record<string, SimEventInfo>;
