/** Schema of ESX hosts, and of the timed actions on them. */
import { z } from 'zod';
import { ESX_VERSIONS } from '../../domain/vmware/esx.ts';
import { INVENTORY_LIMITS, USUAL_VIRTUAL_CENTER as USUAL } from '../../domain/vmware/inventory.ts';
import { duration, name, oneOf, whole } from './fields.ts';

const at = duration.meta({ description: 'Simulated time since the start' });
const version = oneOf(ESX_VERSIONS).default(USUAL.version).meta({ description: '3.5U2 is ESX 3.5 Update 2' });

export const esx = z
  .strictObject({
    version,
    virtualCenter: name.default(USUAL.name).meta({
      description:
        'The VirtualCenter server that manages the host; all of its hosts mount all of its datastores',
    }),
    cluster: name
      .nullable()
      .default(null)
      .meta({ description: 'The VMware cluster of the host; null: none' }),
    ha: z.boolean().optional().meta({
      description: 'VMware HA restarts the virtual machines of a failed host; default: true in a cluster',
    }),
    credentials: z.boolean().default(true).meta({
      description: 'false: the host is OK (Limited) until its credentials are entered',
    }),
  })
  .optional()
  .meta({ description: 'The host runs VMware ESX instead of Hyper-V' });

export const vmwareOrders = [
  z.strictObject({
    at,
    do: z.literal('addVirtualCenter'),
    name: name
      .max(INVENTORY_LIMITS.name, {
        error: `a name of at most ${INVENTORY_LIMITS.name} characters is needed`,
      })
      .default(USUAL.name)
      .meta({
        description: 'Its hosts are NAME-ESX1 and so on, its virtual machines NAME-WEB1, NAME-SQL1 and so on',
      }),
    version,
    hosts: whole(...INVENTORY_LIMITS.hosts).default(USUAL.hosts),
    vms: whole(...INVENTORY_LIMITS.vms).default(USUAL.vms),
  }),
  z.strictObject({ at, do: z.literal('vmotion'), vm: name, to: name }),
  z.strictObject({
    at,
    do: z.literal('convertVm'),
    vm: name,
    to: name.optional().meta({ description: 'A Hyper-V host; default: the best rated one' }),
    lun: name
      .optional()
      .meta({ description: 'Default: the LUN of the target with the most space, or a new one' }),
    start: z.boolean().default(true).meta({ description: 'Start the virtual machine after its conversion' }),
  }),
] as const;
