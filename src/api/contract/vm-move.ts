/** The move of a virtual machine with its files, while it is in progress. */
import { flowId, hostId, jobId, lunId, simMs } from './ids.ts';
import { z } from './schema.ts';

export const vmMoveSchema = z.object({
  job: jobId,
  from: hostId,
  to: hostId,
  lun: lunId.nullable().meta({ description: 'LUN that receives the files; null in a SAN transfer' }),
  clustered: z.boolean().meta({ description: 'It is highly available afterward' }),
  resumes: z.boolean().meta({ description: 'It runs again at the end, also if the move fails' }),
  stage: z.enum(['queued', 'saving', 'transferring', 'restoring']),
  converts: z
    .literal(true)
    .optional()
    .meta({ description: 'It is converted from ESX to Hyper-V on the way' }),
  since: simMs,
  flow: flowId.nullable(),
  reservedMB: z.number().meta({ description: 'Space that the copy takes on the receiving LUN, in MiB' }),
});
