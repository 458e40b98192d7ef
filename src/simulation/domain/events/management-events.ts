/** Events about VMM's work on hosts, and its jobs. */
import type { SimEventInfo } from '../events.ts';

export const managementEvents = {
  // maintenance mode (VMM 2008 R2)
  //
  vmStaysOnHost: {
    area: 'vm',
    level: 'warning',
    text: '{vm} stays on {host}: {reason}',
  },
  //
  vmSavedForMaintenance: {
    area: 'vm',
    level: 'info',
    text: '{vm} is being saved so that {host} can enter maintenance mode',
  },
  //
  maintenanceModeStarted: {
    area: 'node',
    level: 'info',
    text: '{host} entered maintenance mode: virtual machines cannot be placed on it',
  },
  //
  maintenanceModeNotStarted: {
    area: 'node',
    level: 'error',
    text: '{host} did not enter maintenance mode: {reason}',
  },
  // a paused node that is emptied
  //
  nodeEvacuated: {
    area: 'node',
    level: 'info',
    text: '{host} was evacuated: no clustered virtual machines are left on it, and maintenance can begin',
  },
  //
  nodeNotEvacuated: {
    area: 'node',
    level: 'error',
    text: '{host} was not evacuated: {reason}',
  },
  //
  maintenanceModeStopped: {
    area: 'node',
    level: 'info',
    text: '{host} left maintenance mode: virtual machines can be placed on it again, but none are moved back automatically',
  },
  //
  placementConfigured: {
    area: 'job',
    level: 'info',
    text: 'placement settings were changed: {what}',
  },
  jobCompleted: { area: 'job', level: 'info', text: 'job {job} ({what}) completed' },
  jobFailed: { area: 'job', level: 'error', text: 'job {job} ({what}) failed' },
  //
  jobCanceled: { area: 'job', level: 'info', text: 'job {job} ({what}) was canceled' },
} as const satisfies Record<string, SimEventInfo>;
