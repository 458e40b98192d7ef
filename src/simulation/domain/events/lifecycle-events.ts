/** Events about changing and deleting virtual machines. */
import type { SimEventInfo } from '../events.ts';

export const lifecycleEvents = {
  // R-1601
  vmVersionUpdated: {
    area: 'vm',
    level: 'info',
    text: 'the configuration version of {vm} was upgraded from {from} to {to}',
  },
  //
  vmConfigured: {
    area: 'vm',
    level: 'info',
    text: 'the properties of {vm} were changed: {what}',
  },
  //
  vmMacRenewed: {
    area: 'vm',
    level: 'info',
    text: '{host} gave {vm} the dynamic MAC address {mac} instead of {was}',
  },
  //
  vmAdapterUnusable: { area: 'vm', level: 'warning', text: '{vm} cannot be reached: {why}' },
  //
  vmStaysDisconnected: { area: 'vm', level: 'error', text: '{vm} stayed unreachable: {why}' },
  // R-1840
  vmNeedsClusterService: {
    area: 'vm',
    level: 'error',
    text: '{vm} could not be started on {host}: the cluster service is stopped',
  },
  //
  vmIsoMissing: {
    area: 'vm',
    level: 'error',
    text: '{vm} could not be started on {host}: the ISO image {iso} in its DVD drive is on another host',
  },
  //
  vmMadeHighlyAvailable: {
    area: 'vm',
    level: 'info',
    text: '{vm} became highly available in {cluster}',
  },
  //
  vmMadeStandalone: {
    area: 'vm',
    level: 'info',
    text: '{vm} is no longer highly available, and stays on {host}',
  },
  //
  vmDeleted: { area: 'vm', level: 'info', text: '{vm} was deleted with {disks|disk|disks}' },
  //
  vmLunDeleted: { area: 'disk', level: 'info', text: '{lun} was deleted from {array}' },
  //
  vmLunFreed: { area: 'disk', level: 'info', text: '{lun} is no longer in use' },
} as const satisfies Record<string, SimEventInfo>;
