/** Services in the API: their states and outages. */
import { service, SERVICE_SETTINGS } from '../../domain/actions/business.ts';
import { SERVICE_STATES, type MemberId } from '../../domain/services/service.ts';
import type { ServiceOutage, ServiceStatus, Told } from '../../domain/services/status.ts';
import { shapeOf } from './fields.ts';
import { anyId, simMs, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { queryNumber } from './query-number.ts';
import { z } from './schema.ts';

const tag = 'Services';
const about = <S extends z.ZodType>(schema: S, description: string) => schema.meta({ description });

const member = anyId as z.ZodType<MemberId, MemberId>;
const told = z.object({
  cause: about(z.string(), 'The first cause, as a clause that can follow "because"; empty during a drill'),
  member: about(member.nullable(), 'The machine of the first cause; of all machines of a service, the last'),
  planned: z.boolean(),
  notice: about(z.string(), 'What users notice'),
  sessionsLost: z.int(),
}) satisfies z.ZodType<Told>;
const troubled = told.extend({ name: z.string(), state: z.enum(['Degraded', 'Unavailable']) });

const outage = troubled.extend({
  from: simMs,
  to: about(simMs.nullable(), 'null while it lasts'),
  unavailableMs: z.int(),
  degradedMs: z.int(),
  stateBefore: about(z.enum(SERVICE_STATES), 'Not Available if the outage began before `from`'),
  stateAfter: about(z.enum(SERVICE_STATES), 'Not Available if the outage went on after `to`, or still lasts'),
}) satisfies z.ZodType<ServiceOutage>;

const status = z
  .object({
    name: z.string(),
    machines: about(z.array(member), 'Virtual machines, guest clusters and servers'),
    ...shapeOf(SERVICE_SETTINGS),
    state: z.enum(SERVICE_STATES),
    since: about(simMs.nullable(), 'When it reached this state; null if that was at the start'),
    trouble: told.nullable(),
    sessions: about(z.int(), 'Its users at this time of day'),
    down: about(z.array(member), 'Those of its machines that are down'),
    unavailableMs: z.int(),
    degradedMs: z.int(),
    partialMs: about(z.int(), 'How long it was slow, or down for some of its users'),
    cost: about(z.number(), 'What its outages have cost'),
    isComplete: about(
      z.boolean(),
      'false if earlier outages or slowness are no longer known, so that `cost` and `unavailableMs` may be too low',
    ),
    stakePerHour: about(
      z.number(),
      'What an hour without it and its dependents would cost at this time of day',
    ),
    countedUnder: about(
      z.array(z.string()),
      'If it has no cost of its own: the services in whose cost its outages appear',
    ),
  })
  .meta({ id: 'Service' }) satisfies z.ZodType<ServiceStatus>;

const time = queryNumber(0, Number.MAX_SAFE_INTEGER).optional();

export const serviceOperations = {
  services: operation({
    method: 'GET',
    hasDowntime: true,
    path: '/services',
    tag,
    summary: 'Services, with their states, users and cost',
    answer: {
      status: 200,
      schema: z.object({
        items: z.array(status),
        fromRoles: about(z.boolean(), 'Whether they follow from the applications of the virtual machines'),
        currency: z.string(),
      }),
    },
  }),
  serviceTroubles: operation({
    method: 'GET',
    hasDowntime: true,
    path: '/services/troubles',
    tag,
    summary: 'Services that are not Available, the worst first',
    answer: {
      status: 200,
      schema: z.object({
        total: about(z.int(), 'All services'),
        troubled: z.array(
          troubled.extend({
            isRecovering: about(z.literal(true).optional(), 'Its machines are back, and it is reconnecting'),
          }),
        ),
      }),
    },
  }),
  serviceOutages: operation({
    method: 'GET',
    hasDowntime: true,
    path: '/services/outages',
    tag,
    summary: 'Up to 200 outages of services in a period: the longest, or the newest of one service',
    query: z
      .strictObject({
        from: time,
        to: time,
        service: shapeOf({ service }).service.optional(),
        vm: about(vmId, 'Only what an outage of this virtual machine in the period caused').optional(),
      })
      .refine(({ from = 0, to }) => to === undefined || from <= to, {
        path: ['from'],
        error: 'a time that is not later than "to"',
      }),
    answer: { status: 200, schema: z.object({ items: z.array(outage), total: z.int() }) },
  }),
};
