/** What the manager does with hosts, and its jobs. */
import type { FactInfo } from '../facts.ts';

export const managementFacts = {
  // maintenance mode (VMM 2008 R2)
  vmStaysOnHost: {
    area: 'vm',
    level: 'warning',
    text: '{vm} stays on {host}: {reason}',
    rule: 'R-313',
  },
  vmSavedForMaintenance: {
    area: 'vm',
    level: 'info',
    text: '{vm} is being saved so that {host} can enter maintenance mode',
    rule: 'R-311',
  },
  maintenanceModeStarted: {
    area: 'node',
    level: 'info',
    text: '{host} entered maintenance mode: virtual machines cannot be placed on it',
    rule: 'R-311',
  },
  maintenanceModeNotStarted: {
    area: 'node',
    level: 'error',
    text: '{host} did not enter maintenance mode: {reason}',
    rule: 'R-313',
  },
  // a paused node that is emptied
  nodeEvacuated: {
    area: 'node',
    level: 'info',
    text: '{host} was evacuated: no clustered virtual machines are left on it, and maintenance can begin',
    rule: 'R-316',
  },
  nodeNotEvacuated: {
    area: 'node',
    level: 'error',
    text: '{host} was not evacuated: {reason}',
    rule: 'R-316',
  },
  maintenanceModeStopped: {
    area: 'node',
    level: 'info',
    text: '{host} left maintenance mode: virtual machines can be placed on it again, but none are moved back automatically',
    rule: 'R-311',
  },
  placementConfigured: {
    area: 'job',
    level: 'info',
    text: 'placement settings were changed: {what}',
    rule: 'R-884',
  },
  jobCompleted: { area: 'job', level: 'info', text: 'job {job} ({what}) completed' },
  jobFailed: { area: 'job', level: 'error', text: 'job {job} ({what}) failed' },
  jobCanceled: { area: 'job', level: 'info', text: 'job {job} ({what}) was canceled', rule: 'R-317' },
} as const satisfies Record<string, FactInfo>;
