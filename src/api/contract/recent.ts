/** What strips and charts draw of the last hour. */
import { DOWN_KINDS, type DownSpan, type RecentFailure } from '../../domain/outages/recent.ts';
import { hostId, lunId, simMs, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { queryNumber } from './query-number.ts';
import { z } from './schema.ts';

const span = z
  .object({
    from: simMs,
    to: simMs.nullable().meta({ description: 'null while it lasts' }),
    kind: z.enum(DOWN_KINDS).meta({ description: 'Only a service can be degraded' }),
  })
  .meta({ id: 'DownSpan' }) satisfies z.ZodType<DownSpan>;

const failure = z.object({
  at: simMs,
  cause: z.string(),
  outages: z.int().meta({ description: 'How many outages of virtual machines it began' }),
}) satisfies z.ZodType<RecentFailure>;

const subject = z.union([hostId, vmId, lunId], { error: 'the id of a host, a virtual machine or a LUN' });

export const recentOperations = {
  recentDowntime: operation({
    method: 'GET',
    path: '/recent/downtime',
    tag: 'Events',
    summary: 'When each virtual machine or service was not available in the last hour',
    query: z.strictObject({
      of: z.enum(['machines', 'services']).default('machines'),
      least: queryNumber(1, 1_000).optional().meta({ description: 'Only those with at least so many spans' }),
    }),
    answer: {
      status: 200,
      schema: z.object({ items: z.array(z.object({ of: z.string(), spans: z.array(span) })) }),
    },
  }),
  recentFailures: operation({
    method: 'GET',
    path: '/recent/failures',
    tag: 'Events',
    summary:
      'Up to 20 failures of the last hour, and when virtual machines were down. A drill hides the failures',
    query: z.strictObject({ of: subject.optional().meta({ description: 'Only what concerns this object' }) }),
    answer: { status: 200, schema: z.object({ failures: z.array(failure), downtime: z.array(span) }) },
  }),
};
