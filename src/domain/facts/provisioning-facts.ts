/** New virtual machines, and the library. */
import type { FactInfo } from '../facts.ts';

export const provisioningFacts = {
  vmCreating: {
    area: 'vm',
    level: 'info',
    text: '{vm} is being created on {host} from {source}: {megabytes} MB go to {lun}',
    rule: 'R-861',
  },
  vmSettingUp: { area: 'vm', level: 'info', text: 'the guest of {vm} is being set up', rule: 'R-861' },
  vmCreated: { area: 'vm', level: 'info', text: '{vm} was created on {host}', rule: 'R-861' },
  newVmLeftOff: {
    area: 'vm',
    level: 'warning',
    text: '{vm} was not started: {host} is {state}',
    rule: 'R-861',
  },
  vmNotCreated: {
    area: 'vm',
    level: 'warning',
    text: '{vm} was not created, and its files were removed: {why}',
    rule: 'R-864',
  },
  copyWaits: { area: 'vm', level: 'warning', text: 'the copy for {vm} is waiting: {why}', rule: 'R-865' },
  copyContinues: { area: 'vm', level: 'info', text: 'the copy for {vm} continued', rule: 'R-865' },
  vmStoring: {
    area: 'vm',
    level: 'info',
    text: '{vm} is being copied to the library: {megabytes} MB',
    rule: 'R-866',
  },
  vmNotStored: {
    area: 'vm',
    level: 'warning',
    text: '{vm} was not copied to the library, and is unchanged: {why}',
    rule: 'R-866',
  },
  vmStored: {
    area: 'vm',
    level: 'info',
    text: '{vm} was stored in the library and left {host}',
    rule: 'R-866',
  },
  libraryItemAdded: { area: 'job', level: 'info', text: '{name} was added to the library', rule: 'R-860' },
  libraryItemRemoved: {
    area: 'job',
    level: 'info',
    text: '{name} was removed from the library',
    rule: 'R-860',
  },
} as const satisfies Record<string, FactInfo>;
