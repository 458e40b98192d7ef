/** Events about new virtual machines and the library. */
import type { SimEventInfo } from '../events.ts';

export const provisioningEvents = {
  //
  vmCreating: {
    area: 'vm',
    level: 'info',
    text: '{vm} is being created on {host} from {source}: {megabytes} MB go to {lun}',
  },
  //
  vmSettingUp: { area: 'vm', level: 'info', text: 'the guest of {vm} is being set up' },
  //
  vmCreated: { area: 'vm', level: 'info', text: '{vm} was created on {host}' },
  //
  newVmLeftOff: {
    area: 'vm',
    level: 'warning',
    text: '{vm} was not started: {host} is {state}',
  },
  //
  vmNotCreated: {
    area: 'vm',
    level: 'warning',
    text: '{vm} was not created, and its files were removed: {why}',
  },
  //
  copyWaits: { area: 'vm', level: 'warning', text: 'the copy for {vm} is waiting: {why}' },
  //
  copyContinues: { area: 'vm', level: 'info', text: 'the copy for {vm} continued' },
  //
  vmStoring: {
    area: 'vm',
    level: 'info',
    text: '{vm} is being copied to the library: {megabytes} MB',
  },
  //
  vmNotStored: {
    area: 'vm',
    level: 'warning',
    text: '{vm} was not copied to the library, and is unchanged: {why}',
  },
  //
  vmStored: {
    area: 'vm',
    level: 'info',
    text: '{vm} was stored in the library and left {host}',
  },
  //
  libraryItemAdded: { area: 'job', level: 'info', text: '{name} was added to the library' },
  //
  libraryItemRemoved: {
    area: 'job',
    level: 'info',
    text: '{name} was removed from the library',
  },
} as const satisfies Record<string, SimEventInfo>;
