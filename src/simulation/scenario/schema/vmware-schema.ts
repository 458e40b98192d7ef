/** Schema of ESX hosts. */
import { z } from 'zod';
import { ESX_VERSIONS } from '../../domain/vmware/esx.ts';
import { DEFAULT_VIRTUAL_CENTER as DEFAULTS } from '../../domain/vmware/inventory.ts';
import { name, oneOf } from './fields.ts';

const version = oneOf(ESX_VERSIONS)
  .default(DEFAULTS.version)
  .meta({ description: '3.5U2 is ESX 3.5 Update 2' });

export const esx = z
  .strictObject({
    version,
    virtualCenter: name.default(DEFAULTS.name).meta({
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
