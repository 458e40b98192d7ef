/** The replication of an array. */
import { REPLICATION_KINDS } from '../../simulation/domain/array-replication/replication.ts';
import { arrayId, lunId, simMs } from './ids.ts';
import { z } from './schema.ts';

const unsent = z.object({ from: z.number(), to: simMs, megabytes: z.number(), snapshotAt: simMs.nullable() });

export const replicationSchema = z
  .object({
    to: arrayId.meta({ description: 'Array that has the copy' }),
    kind: z.enum(REPLICATION_KINDS),
    intervalMinutes: z.int().meta({ description: 'Time between two snapshots of a scheduled replication' }),
    skipped: z.array(lunId).readonly().meta({ description: 'LUNs that are not replicated' }),
    suspended: z
      .boolean()
      .meta({ description: 'Nothing is sent until it is resynchronized, as after a failover' }),
    interrupted: z.boolean().meta({ description: 'The link is down, or an array does not respond' }),
    backlog: z
      .object({ at: simMs, resyncMB: z.number(), unsent: z.array(unsent).readonly() })
      .meta({ description: 'What the copy lacked at the last action or fault' }),
    resyncLookAt: simMs.nullable().meta({ description: 'Expected end of a resynchronization' }),
    takenOver: z
      .object({ at: simMs, currentTo: simMs, workLostMs: simMs })
      .nullable()
      .meta({ description: 'The last time that a copy was made writable' }),
  })
  .nullable()
  .meta({ description: 'Replication of the LUNs of this array to another site' });
