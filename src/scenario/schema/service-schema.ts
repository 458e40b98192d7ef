/** Schemas of the services of a datacenter file, and of the actions on them. */
import { z } from 'zod';
import { CURVE_KEYS } from '../../domain/load/curves.ts';
import { CLIENT_KINDS, type Need } from '../../domain/services/service.ts';
import { SERVICE_LIMITS, USUAL_SERVICE } from '../../domain/services/settings.ts';
import { duration, list, name, oneOf, whole } from './fields.ts';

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
  .transform(({ service, holds, recovers }): Need => ({ service, holdsMs: holds, recoversMs: recovers }));

const machines = list(name, SERVICE_LIMITS.machines);

const settings = {
  vms: about(machines, 'Its virtual machines'),
  guestClusters: about(machines, 'Guest clusters whose application provides it'),
  servers: about(machines, 'Domain controllers and DNS servers that provide it'),
  split: about(
    z.boolean(),
    'Each machine has its own users; otherwise any machine can stand in for the others',
  ),
  role: about(oneOf(['directory', 'dns']), 'The role that its servers must have running'),
  needs: about(list(need, SERVICE_LIMITS.services), 'Services without which it is Unavailable'),
  uses: about(list(name, SERVICE_LIMITS.services), 'Services without which it is Degraded'),
  users: about(whole(0, SERVICE_LIMITS.users), 'The highest number of a working day'),
  curve: about(oneOf(CURVE_KEYS), 'How its use rises and falls over the day'),
  client: about(oneOf(CLIENT_KINDS), 'How its users are connected'),
  workLostPercent: about(whole(0, 100), 'The part of their work that its users lose without it'),
  salesLostPercent: about(whole(0, 100), 'The part of all sales that stops without it'),
};

const service = z.strictObject({
  name,
  vms: settings.vms.default([]),
  guestClusters: settings.guestClusters.default([]),
  servers: settings.servers.default([]),
  split: settings.split.default(USUAL_SERVICE.split),
  role: settings.role.optional(),
  needs: settings.needs.prefault([]),
  uses: settings.uses.default([]),
  users: settings.users.default(USUAL_SERVICE.users),
  curve: settings.curve.default(USUAL_SERVICE.curve),
  client: settings.client.default(USUAL_SERVICE.client),
  workLostPercent: settings.workLostPercent.default(USUAL_SERVICE.workLostPercent),
  salesLostPercent: settings.salesLostPercent.default(USUAL_SERVICE.salesLostPercent),
});

export const serviceList = about(
  list(service, SERVICE_LIMITS.services),
  'What users get from the virtual machines; default: services that follow from their applications',
);

const at = about(duration, 'Simulated time since the start');
const changes = z.object(settings).partial().shape;

export const serviceOrders = [
  z.strictObject({ at, do: z.literal('addService'), name, ...changes }),
  z.strictObject({ at, do: z.literal('changeService'), service: name, name: name.optional(), ...changes }),
  z.strictObject({ at, do: z.literal('removeService'), service: name }),
] as const;
