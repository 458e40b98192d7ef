/** LUNs that an administrator creates, presents, extends and deletes. */
import type { FactInfo } from '../facts.ts';

export const lunFacts = {
  lunCreated: {
    area: 'disk',
    level: 'info',
    text: '{lun} was created on {array} with {megabytes} MB',
  },
  lunPresented: { area: 'disk', level: 'info', text: '{lun} was presented to {to}' },
  lunUnpresented: {
    area: 'disk',
    level: 'info',
    text: '{lun} is no longer presented to {from}',
  },
} as const satisfies Record<string, FactInfo>;
