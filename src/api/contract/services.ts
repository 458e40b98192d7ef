/** Services in the API: their states and outages, and the actions on them. */
import { CURVE_KEYS } from '../../domain/load/curves.ts';
import { cleanName, isVisible, NAME_PATTERN, NAME_RULE } from '../../domain/names.ts';
import { CLIENT_KINDS, SERVICE_STATES, type MemberId } from '../../domain/services/service.ts';
import { CLIENT_WORDS, CURVE_WORDS } from '../../domain/services/setting-words.ts';
import { SERVICE_LIMITS } from '../../domain/services/settings.ts';
import type { ServiceOutage, ServiceStatus, Told } from '../../domain/services/status.ts';
import { anyId, guestClusterId, serverId, simMs, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { queryNumber } from './query-number.ts';
import { whole, z } from './schema.ts';

const tag = 'Services';
const about = <S extends z.ZodType>(schema: S, description: string) => schema.meta({ description });

const error = `a name: ${NAME_RULE}`;
const name = z
  .string({ error })
  .overwrite(cleanName)
  .regex(NAME_PATTERN, { error })
  .refine(isVisible, { error });
const wait = whole(0, SERVICE_LIMITS.waitMs);
const some = <S extends z.ZodType>(item: S, most: number) =>
  z.array(item).max(most, { error: `at most ${most} entries` });

const need = z.strictObject({
  service: name,
  holdsMs: about(wait, 'How long the service is only Degraded without the other one'),
  recoversMs: about(wait, 'How long it stays Unavailable after an outage of a minute or more'),
});

/** The dialog of the Services view edits these; the general form has no control for them. */
const NOT_IN_FORM = { 'x-form': false };

const settings = {
  split: z.boolean().meta({ title: 'Each machine has its own users' }),
  role: z.enum(['directory', 'dns']).meta(NOT_IN_FORM).optional(),
  needs: about(some(need, SERVICE_LIMITS.services), 'Services without which it is Unavailable').meta(
    NOT_IN_FORM,
  ),
  uses: about(some(name, SERVICE_LIMITS.services), 'Services without which it is Degraded').meta(NOT_IN_FORM),
  users: about(whole(0, SERVICE_LIMITS.users), 'The highest number of a working day'),
  curve: z.enum(CURVE_KEYS).meta({ title: 'Use over the day', 'x-words': CURVE_WORDS }),
  client: z.enum(CLIENT_KINDS).meta({ title: 'Users connect with', 'x-words': CLIENT_WORDS }),
  workLostPercent: about(whole(0, 100), 'The part of their work that its users lose without it'),
  salesLostPercent: about(whole(0, 100), 'The part of all sales that stops without it'),
};

const changes = z
  .object({
    vms: some(vmId, SERVICE_LIMITS.machines).meta({ title: 'Virtual machines' }),
    guestClusters: some(guestClusterId, SERVICE_LIMITS.machines),
    servers: some(serverId, SERVICE_LIMITS.machines),
    ...settings,
  })
  .partial().shape;

const service = about(name, 'The name of the service');
const bodies = {
  addService: z.strictObject({ name, ...changes }),
  changeService: z.strictObject({ service, name: name.optional().meta({ title: 'New name' }), ...changes }),
  removeService: z.strictObject({ service }),
};

export const serviceArgs = {
  addService: z.object(bodies.addService.shape),
  changeService: z.object(bodies.changeService.shape),
  removeService: z.object(bodies.removeService.shape),
};

export const SERVICE_DETAILS = {
  addService: {
    tag,
    summary: 'Add service: something that users get from virtual machines',
    body: bodies.addService,
  },
  changeService: {
    tag,
    summary: 'Change service: settings that are left out stay as they are',
    body: bodies.changeService,
  },
  removeService: {
    tag,
    summary: 'Remove service: its virtual machines keep running',
    body: bodies.removeService,
  },
} as const;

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
    ...settings,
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
      schema: z.object({ total: about(z.int(), 'All services'), troubled: z.array(troubled) }),
    },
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
        service: service.optional(),
        vm: about(vmId, 'Only what an outage of this virtual machine in the period caused').optional(),
      })
      .refine(({ from = 0, to }) => to === undefined || from <= to, {
        path: ['from'],
        error: 'a time that is not later than "to"',
      }),
    answer: { status: 200, schema: z.object({ items: z.array(outage), total: z.int() }) },
  }),
};
