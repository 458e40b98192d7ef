/** Schemas of the services of a datacenter file. */
import { z } from 'zod';
import { CURVE_KEYS } from '../../domain/load/curves.ts';
import { CLIENT_KINDS, type ServiceDependency } from '../../domain/services/service.ts';
import { SERVICE_LIMITS, DEFAULT_SERVICE as DEFAULTS } from '../../domain/services/settings.ts';
import { assumed } from './assumed-schema.ts';
import { duration, listSchema, measureSchema, name, oneOf, wholeSchema } from './fields.ts';

const about = <S extends z.ZodType>(schema: S, description: string) => schema.meta({ description });

const wait = duration
  .refine((ms) => ms <= SERVICE_LIMITS.waitMs, { error: 'it must be seven days or less' })
  .prefault('0s');

const need = z
  .strictObject({
    service: name,
    holds: about(wait, 'How long the service is only Degraded without the other one'),
    recovers: about(wait, 'How long it stays Unavailable after an outage of a minute or more'),
  })
  .transform(({ service, holds, recovers }): ServiceDependency => ({
    service,
    holdsMs: holds,
    recoversMs: recovers,
  }));

export const needs = about(
  listSchema(need, SERVICE_LIMITS.services),
  'Services without which it is Unavailable',
);

const machines = (description: string) =>
  about(listSchema(name, SERVICE_LIMITS.machines), description).default([]);

const target = (description: string, otherwise = 'the target of the datacenter') =>
  about(
    measureSchema(0, SERVICE_LIMITS.targetMinutes, 'minutes'),
    `${description}; default: ${otherwise}`,
  ).optional();

const service = z.strictObject({
  name,
  assumed,
  vms: machines('Its virtual machines'),
  guestClusters: machines('Guest clusters whose application provides it'),
  servers: machines('Domain controllers, DNS servers, equipment and outside services that it needs'),
  hasNoMachines: about(z.boolean(), 'All of its machines were deleted, so it is Unavailable').optional(),
  parts: about(
    listSchema(listSchema(name, SERVICE_LIMITS.machines, 1), SERVICE_LIMITS.parts, 1),
    'Its machines in groups: it needs every group, and the machines of a group do the same job; default: one group, and one for each piece of equipment',
  ).optional(),
  split: about(
    z.boolean(),
    'Each machine has its own users; otherwise any machine can stand in for the others',
  ).default(DEFAULTS.split),
  role: about(oneOf(['directory', 'dns']), 'The role that its servers must have running').optional(),
  needs: needs.prefault([]),
  uses: about(listSchema(name, SERVICE_LIMITS.services), 'Services without which it is Degraded').default([]),
  users: about(wholeSchema(0, SERVICE_LIMITS.users), 'The highest number of a working day').default(
    DEFAULTS.users,
  ),
  curve: about(oneOf(CURVE_KEYS), 'How its use rises and falls over the day').default(DEFAULTS.curve),
  client: about(oneOf(CLIENT_KINDS), 'How its users are connected').default(DEFAULTS.client),
  workLostPercent: about(
    wholeSchema(0, 100),
    'The part of their work that its users lose without it',
  ).default(DEFAULTS.workLostPercent),
  salesLostPercent: about(wholeSchema(0, 100), 'The part of all sales that stops without it').default(
    DEFAULTS.salesLostPercent,
  ),
  costPerHour: about(
    measureSchema(0, SERVICE_LIMITS.costPerHour),
    'The cost of a working hour without it; default: what its lost work and sales cost',
  ).optional(),
  downtimeMinutes: target('The downtime that the company can bear if a host, a switch or storage fails'),
  disasterMinutes: target('The same after a fire or destroyed storage', 'as `downtimeMinutes`'),
  lostWorkMinutes: target('The lost work that the company can bear'),
});

export const serviceList = about(
  listSchema(service, SERVICE_LIMITS.services),
  'What users get from the virtual machines, the most urgent first; default: services that follow from their applications',
);
