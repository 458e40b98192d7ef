/** The forecast of a failover to replicas. It is apart from `replicas.ts`, which the schemas of records import. */
import { FAILOVER_KINDS, MOST_FAILED_OVER, MOST_RECOVERY_POINTS } from '../../domain/replica/replica.ts';
import { refusalSchema } from './answers.ts';
import { simMs, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { onVm, time } from './replicas.ts';
import { z } from './schema.ts';

const outlook = z.object({
  vm: vmId,
  refusal: refusalSchema.nullable(),
  pointAt: time.nullable(),
  workLostMs: simMs.nullable(),
  readyInMs: simMs.nullable(),
  downtimeMs: simMs.nullable(),
  failure: z.string().nullable(),
  cautions: z.array(z.string()),
});

export const replicaForecast = operation({
  ...onVm,
  path: '/virtual-machines/{vm}/replica-forecast',
  summary: 'Downtime and work lost of a test, planned or unplanned failover. Nothing is changed',
  query: z.strictObject({
    kind: z.enum(FAILOVER_KINDS),
    point: z.coerce.number().int().min(0).max(MOST_RECOVERY_POINTS).default(0),
    with: z
      .string()
      .regex(new RegExp(String.raw`^vm:\d{1,9}(,vm:\d{1,9}){0,${MOST_FAILED_OVER - 2}}$`))
      .optional()
      .meta({ description: 'Other virtual machines that fail over at the same time, such as vm:2,vm:3' }),
  }),
  answer: { status: 200, schema: z.object({ at: simMs, machines: z.array(outlook) }) },
});
