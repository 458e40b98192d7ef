/** Schema of the timed actions that set up bare hosts and blank disks. */
import { z } from 'zod';
import { DISK_STEPS } from '../../domain/hosts/bare.ts';
import { LETTERS } from '../../domain/storage/drive-letters.ts';
import { duration, name, oneOf } from './fields.ts';

const at = duration.meta({ description: 'Simulated time since the start' });
const yes = (description: string) => z.boolean().default(true).meta({ description });

export const setupOrders = [
  z.strictObject({
    at,
    do: z.literal('installFeatures'),
    host: name,
    clustering: yes('Failover Clustering'),
    multipath: yes('Multipath I/O'),
  }),
  z.strictObject({
    at,
    do: z.literal('createVirtualSwitch'),
    host: name,
    name: name
      .optional()
      .meta({ description: 'Default: as on the other hosts, or else the name of the network' }),
  }),
  z.strictObject({
    at,
    do: z.literal('connectIscsi'),
    host: name,
    network: name.optional().meta({ description: 'Default: all networks for storage' }),
    multipath: yes('Also enable MPIO for iSCSI'),
    persistent: yes('Reconnect after a restart'),
  }),
  z.strictObject({
    at,
    do: z.literal('prepareDisk'),
    lun: name,
    stage: oneOf(DISK_STEPS).default('formatted').meta({ description: 'The last step to take' }),
    letter: oneOf(LETTERS).optional(),
  }),
] as const;
