/** Services in the API: their states and outages. */
import { service, SERVICE_SETTINGS } from '../../simulation/domain/actions/business.ts';
import {
  DISRUPTION_KINDS,
  PART_KINDS,
  type BusinessImpact,
} from '../../simulation/domain/services/business-impact.ts';
import { SERVICE_STATES, type MemberId } from '../../simulation/domain/services/service.ts';
import type {
  ServiceOutage,
  ServiceStatus,
  ProblemDescription,
} from '../../simulation/domain/services/status.ts';
import type { WorkStatus } from '../../simulation/domain/services/work.ts';
import { fieldSchemasOf } from './fields.ts';
import { anyId, arrayId, hostId, simMs, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { queryNumber } from './query-number.ts';
import { z, about } from './schema.ts';

const tag = 'Services';

const member = anyId as z.ZodType<MemberId, MemberId>;
const outageDescription = z.object({
  cause: about(z.string(), 'The first cause, as a clause that can follow "because"; empty during a drill'),
  member: about(member.nullable(), 'The machine of the first cause; of all machines of a service, the last'),
  planned: z.boolean(),
  notice: about(z.string(), 'What users notice'),
  sessionsLost: z.int(),
}) satisfies z.ZodType<ProblemDescription>;
const troubled = outageDescription.extend({ name: z.string(), state: z.enum(['Degraded', 'Unavailable']) });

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
    parts: about(
      z.array(z.array(member)).optional(),
      'It needs every one of these groups of its machines; left out: they form one group',
    ),
    ...fieldSchemasOf(SERVICE_SETTINGS),
    costPerHour: about(z.number().optional(), 'The stated cost of a working hour without it'),
    downtimeMinutes: about(z.number().optional(), 'Its own target if a host, a switch or storage fails'),
    disasterMinutes: about(z.number().optional(), 'Its own target in a disaster; left out: the same'),
    lostWorkMinutes: about(z.number().optional(), 'Its own target for lost work'),
    state: z.enum(SERVICE_STATES),
    since: about(simMs.nullable(), 'When it reached this state; null if that was at the start'),
    trouble: outageDescription.nullable(),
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
    inIncident: about(
      z.object({ cost: z.number(), unavailableMs: z.int(), isComplete: z.boolean() }),
      'The same for the incident of `/services/impact` alone',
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

const share = z.number().min(0).max(1);
const wait = z
  .object({
    from: simMs,
    to: about(simMs.nullable(), 'null while it lasts'),
    expectedTo: about(simMs.nullable(), 'While it lasts: when it will end, if that can be told'),
  })
  .nullable();
const bottleneck = z.union([arrayId, vmId]).nullable();
const awaited = z
  .object({
    member: about(member.nullable(), 'null if the service has no machine in operation'),
    vm: vmId.nullable(),
    standIns: about(
      z.array(vmId),
      'Up to 11 other virtual machines, any of which would end the wait as well',
    ),
    service: about(z.string().nullable(), 'The service of that machine, if that is another one'),
    reconnectsAt: about(simMs.nullable(), 'The machine is back, and the service reconnects until then'),
  })
  .nullable();
const used = z.object({
  name: z.string(),
  state: z.enum(SERVICE_STATES),
  rank: about(
    z.int().nullable(),
    'By the cost of a working hour without it, from 1; null if its users lose less than a tenth of their work or sales',
  ),
  sessions: z.int(),
  stopped: about(share, 'The share of its users who wait'),
  wait: about(wait, 'The last one of its own users, since the current incident began'),
  awaited: about(awaited, 'What its users wait for; null during a drill'),
  lastAwaited: about(awaited, 'What its users waited for last, once that wait is over; null during a drill'),
  isSlow: about(z.boolean(), 'Its users work, but slowly'),
  slowAt: about(
    bottleneck,
    'While it is slow: the array or virtual machine at which its work queues; null during a drill',
  ),
  machines: z.int(),
  down: about(z.int(), 'How many of its machines are down; 0 during a drill'),
  vms: about(z.array(vmId), 'Up to 12 of its virtual machines; none during a drill'),
  hosts: about(z.array(hostId), 'The hosts of all its virtual machines; none during a drill'),
  neededVms: about(
    z.array(vmId),
    'Up to 12 virtual machines of the services that it stops without at once; none during a drill',
  ),
});
const work = z
  .object({
    workStopped: about(share, 'The share of all work that has stopped. Slow responses do not count'),
    salesStopped: about(share, 'The same of all sales'),
    waiting: about(
      z.object({ staff: z.int(), customers: z.int() }),
      'The people who wait, each counted once however many services they use',
    ),
    wait: about(
      wait,
      'The time in which work or sales stop: the present one, or else the longest of the current incident',
    ),
    services: about(z.array(used), 'The services that people use themselves'),
  })
  .meta({ id: 'Work' }) satisfies z.ZodType<WorkStatus>;

export const incidentEndingSchema = z.object({
  cause: z.string(),
  parts: about(
    z.array(
      z.object({
        label: z.string(),
        ms: z.int(),
        kind: z.enum(PART_KINDS),
        isOfMachine: about(z.boolean(), 'The downtime in `machine` lies within these parts'),
      }),
    ),
    'Where the time went, for the service that returned last. The parts add up to the `ms` of the incident',
  ),
  machine: about(
    z.object({ vm: vmId, from: simMs, ms: z.int(), longestFrom: simMs.optional() }).nullable(),
    'The virtual machine that this service waited for, the start of that outage, and all its downtime in the incident. If it was down more than once, `longestFrom` identifies the longest outage',
  ),
  afterServices: about(
    z.object({ vm: vmId, servicesMs: z.int() }),
    'The machine that came back last, if the services did not wait for it, and the time after which those were back',
  ).optional(),
});
const incident = z.object({
  from: about(simMs, 'When the first person waited or worked slowly'),
  to: about(
    simMs.nullable(),
    'When the last one worked at full speed again; null until then, and during its job',
  ),
  ms: about(z.int(), 'The time in which anybody was affected, without the pauses of a job'),
  planned: z.boolean(),
  hasUsers: about(z.boolean(), 'false if it affected only machines that belong to no service'),
  cost: about(z.number().nullable(), 'null if nothing that it stopped has a price'),
  isComplete: about(z.boolean(), 'false if part of it is no longer known, so that `cost` may be too low'),
  ending: about(incidentEndingSchema.nullable(), 'null while it lasts, and during a drill'),
});
const businessImpact = z
  .object({
    perHour: about(z.number(), 'What an hour costs now, from all causes'),
    totalPerHour: about(z.number(), 'What this hour would cost without any virtual machine'),
    share: about(share.nullable(), '`perHour` divided by `totalPerHour`; null if that is 0'),
    currency: z.string(),
    services: about(z.int(), 'The number of services that people use themselves'),
    hindered: about(
      z.array(z.object({ name: z.string(), how: z.enum(DISRUPTION_KINDS), planned: z.boolean() })),
      'The services whose users wait or work slowly, the costliest first',
    ),
    machinesAwaited: about(
      z.int(),
      'The number of machines that people wait for apart from any service: failed ones without one, and those with an hourly amount',
    ),
    worksAgainAt: about(
      simMs.nullable(),
      'While people wait: when the last one will work again, if that can be told; null during a drill',
    ),
    incident: about(incident.nullable(), 'The incident in progress, or else the last one'),
  })
  .meta({ id: 'BusinessImpact' }) satisfies z.ZodType<BusinessImpact>;

const time = queryNumber(0, Number.MAX_SAFE_INTEGER).optional();

export const serviceOperations = {
  services: operation({
    method: 'GET',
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
            slowAt: about(
              bottleneck.optional(),
              'Only if it is slow: the array or virtual machine at which its work queues; null during a drill',
            ),
          }),
        ),
      }),
    },
  }),
  work: operation({
    method: 'GET',
    path: '/services/work',
    tag,
    summary: 'The share of work that has stopped, who waits for what, and until when',
    answer: { status: 200, schema: work },
  }),
  businessImpact: operation({
    method: 'GET',
    path: '/services/impact',
    tag,
    summary: 'The business impact now, and the duration and cost of the incident that the console shows',
    answer: { status: 200, schema: businessImpact },
  }),
  serviceOutages: operation({
    method: 'GET',
    path: '/services/outages',
    tag,
    summary: 'Up to 200 outages of services in a period: the longest, or the newest of one service',
    query: z
      .strictObject({
        from: time,
        to: time,
        service: fieldSchemasOf({ service }).service.optional(),
        vm: about(vmId, 'Only what an outage of this virtual machine in the period caused').optional(),
      })
      .refine(({ from = 0, to }) => to === undefined || from <= to, {
        path: ['from'],
        error: 'a time that is not later than "to"',
      }),
    answer: { status: 200, schema: z.object({ items: z.array(outage), total: z.int() }) },
  }),
};
