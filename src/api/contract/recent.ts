/**
 * Operations that supply the strips and charts of the last hour, and the outage chart (`chronicle`) of the whole
 * history.
 */
import {
  BAR_KINDS,
  LANE_GROUPS,
  type OutageChartData,
} from '../../simulation/domain/outages/outage-chart.ts';
import { DOWN_KINDS, type DownSpan, type RecentFailure } from '../../simulation/domain/outages/recent.ts';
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

const bar = z.object({ from: simMs, to: simMs, kind: z.enum(BAR_KINDS), share: z.number() });

const outageChart = z.object({
  stretches: z
    .array(z.object({ from: simMs, to: simMs }))
    .meta({ description: 'Nothing changed between these' }),
  lanes: z.array(
    z.object({
      group: z.enum(LANE_GROUPS),
      name: z.string(),
      bars: z.array(bar),
      result: z.string(),
      isOpen: z.boolean(),
    }),
  ),
  away: z.array(z.object({ name: z.string(), bars: z.array(bar), result: z.string() })).meta({
    description:
      'The hosts that an administrator had shut down, paused, evicted or put into maintenance mode',
  }),
  marks: z.array(z.object({ at: simMs, isFault: z.boolean(), text: z.string() })),
  ticks: z.array(simMs).meta({ description: 'The times of less important events' }),
}) satisfies z.ZodType<OutageChartData>;

export const recentOperations = {
  chronicle: operation({
    method: 'GET',
    path: '/chronicle',
    tag: 'Events',
    summary: 'The whole history as a timeline of at most 15 lanes and 10 events. A drill hides it',
    answer: { status: 200, schema: outageChart },
  }),
  recentDowntime: operation({
    method: 'GET',
    path: '/recent/downtime',
    tag: 'Events',
    summary: 'When each virtual machine or service was not available in the last hour',
    query: z.strictObject({
      of: z.enum(['machines', 'services']).default('machines'),
      least: queryNumber(1, 1_000).optional().meta({ description: 'Only those with at least so many spans' }),
      period: z
        .enum(['hour', 'all'])
        .default('hour')
        .meta({ description: '`all` reaches back to the start' }),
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
