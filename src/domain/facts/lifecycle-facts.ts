/** Virtual machines that are changed or deleted. */
import type { FactInfo } from '../facts.ts';

export const lifecycleFacts = {
  vmMadeHighlyAvailable: {
    area: 'vm',
    level: 'info',
    text: '{vm} became highly available in {cluster}',
    rule: 'R-532',
  },
  vmMadeStandalone: {
    area: 'vm',
    level: 'info',
    text: '{vm} is no longer highly available, and stays on {host}',
    rule: 'R-533',
  },
  vmDeleted: { area: 'vm', level: 'info', text: '{vm} was deleted with {disks|disk|disks}', rule: 'R-530' },
  vmLunDeleted: { area: 'disk', level: 'info', text: '{lun} was deleted from {array}', rule: 'R-531' },
  vmLunFreed: { area: 'disk', level: 'info', text: '{lun} is no longer in use', rule: 'R-531' },
} as const satisfies Record<string, FactInfo>;
