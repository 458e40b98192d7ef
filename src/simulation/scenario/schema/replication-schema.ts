/** Schema of the replication of an array, and of the age of a backup. */
import { z } from 'zod';
import { INTERVAL_MINUTES, REPLICATION_KINDS } from '../../domain/array-replication/replication.ts';
import { listSchema, name, oneOf, wholeSchema } from './fields.ts';
import { LIMITS } from '../limits.ts';
import { DEFAULT_KEPT_BACKUPS, KEPT_BACKUPS } from '../../domain/backup/backup.ts';

const interval = wholeSchema(INTERVAL_MINUTES.min, INTERVAL_MINUTES.max, 'minutes');

export const replication = z
  .strictObject({
    to: name.meta({ description: 'The array in another site that has the copy' }),
    kind: oneOf(REPLICATION_KINDS),
    intervalMinutes: interval
      .default(INTERVAL_MINUTES.defaultValue)
      .meta({ description: 'Time between two snapshots of a scheduled replication' }),
    luns: listSchema(name, LIMITS.luns, 1)
      .optional()
      .meta({ description: 'The LUNs that are replicated; default: all but a witness disk' }),
    suspended: z
      .boolean()
      .optional()
      .meta({ description: 'There is no copy yet; resyncReplication starts the first one' }),
  })
  .optional()
  .meta({ description: 'Keeps a copy of LUNs of this array in another site' });

export const backupAgeHours = wholeSchema(0, 8_784, 'hours')
  .optional()
  .meta({ description: 'Age of its last backup at the start; default: it has none' });

export const keepBackups = wholeSchema(...KEPT_BACKUPS, 'backups')
  .optional()
  .meta({ description: `How many of its backups are kept; default: ${DEFAULT_KEPT_BACKUPS}` });
