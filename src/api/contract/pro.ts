/** The operation that lists the tips of Performance and Resource Optimization (PRO). */
import { TIP_KINDS, TIP_STATES, type ProTip } from '../../simulation/domain/load/pro.ts';
import { arrayId, clusterId, hostId, jobId, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { z } from './schema.ts';

const tag = 'PRO tips';

const sentence = (description: string) => z.string().meta({ description });

const tip = z
  .object({
    id: sentence('Its kind and its source. The jobs of the tip have it as `proTipId`'),
    kind: z.enum(TIP_KINDS),
    severity: z.enum(['Critical', 'Warning']),
    vm: vmId.nullable(),
    host: hostId.nullable(),
    array: arrayId.nullable(),
    cluster: clusterId.nullable(),
    text: sentence('The condition'),
    reason: sentence('The figures behind it'),
    advice: sentence('What Implement does, or what else helps'),
    remedy: z
      .union([
        z.object({ kind: z.enum(['live', 'quick', 'restart']), vm: vmId, to: hostId }),
        z.object({ kind: z.enum(['processors', 'memory']), vm: vmId, amount: z.int() }),
      ])
      .nullable()
      .meta({ description: 'null if the tip cannot be implemented' }),
    state: z.enum(TIP_STATES),
    job: jobId.nullable().meta({ description: 'The last job that implemented or dismissed it' }),
    error: sentence('Why that job failed').nullable(),
  })
  .meta({ id: 'ProTip' }) satisfies z.ZodType<ProTip>;

export const proTips = operation({
  method: 'GET',
  path: '/pro-tips',
  tag,
  summary:
    'PRO tips: the open ones first, then those that are dismissed or were implemented in the last hour',
  answer: { status: 200, schema: z.object({ items: z.array(tip), total: z.int(), next: z.null() }) },
});
