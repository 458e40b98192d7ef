/** Schema of the replication of an array, and of the timed actions of replication and backup. */
import { z } from 'zod';
import { INTERVAL_MINUTES, REPLICATION_KINDS } from '../../domain/replication/replication.ts';
import { LINK_MBITS } from '../../domain/replication/actions.ts';
import { LUN_SIZES } from '../../domain/storage/storage-actions.ts';
import { duration, list, name, oneOf, whole } from './fields.ts';
import { LIMITS } from '../limits.ts';

const interval = whole(INTERVAL_MINUTES.least, INTERVAL_MINUTES.most, 'minutes');

export const replication = z
  .strictObject({
    to: name.meta({ description: 'The array in another site that has the copy' }),
    kind: oneOf(REPLICATION_KINDS),
    intervalMinutes: interval
      .default(INTERVAL_MINUTES.usual)
      .meta({ description: 'Time between two snapshots of a scheduled replication' }),
    luns: list(name, LIMITS.luns, 1)
      .optional()
      .meta({ description: 'The LUNs that are replicated; default: all but a witness disk' }),
    suspended: z
      .boolean()
      .optional()
      .meta({ description: 'There is no copy yet; resyncReplication starts the first one' }),
  })
  .optional()
  .meta({ description: 'Keeps a copy of LUNs of this array in another site' });

export const backupAgeHours = whole(0, 8_784, 'hours')
  .optional()
  .meta({ description: 'Age of its last backup at the start; default: it has none' });

const at = duration.meta({ description: 'Simulated time since the start' });

export const dataProtectionOrders = [
  z.strictObject({
    at,
    do: z.literal('configureReplication'),
    array: name,
    kind: oneOf(REPLICATION_KINDS).optional(),
    intervalMinutes: interval.optional(),
    linkMbits: whole(LINK_MBITS.least, LINK_MBITS.most, 'Mbit/s').optional(),
  }),
  z.strictObject({
    at,
    do: z.literal('restoreVm'),
    vm: name,
    lun: name
      .optional()
      .meta({ description: 'The LUN that receives the files; default: the best one, or a new one' }),
    newLunMB: whole(LUN_SIZES.least, LUN_SIZES.most, 'MB')
      .optional()
      .meta({ description: 'Creates a LUN of this size for the files' }),
  }),
] as const;
