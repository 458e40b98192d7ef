/** Schemas of the groups and resources that do not take their settings from a virtual machine. */
import { z } from 'zod';
import type { ScenarioGroup, ScenarioResource } from '../../domain/clusters/own-settings.ts';
import { LIMITS } from '../limits.ts';
import { duration, line, listSchema, name, wholeSchema } from './fields.ts';
import { failbackWindow, policies, toPolicies } from './policies.ts';
import { groupResiliencyFields } from './resiliency-schema.ts';
import { roleFields } from './role-schema.ts';

const owners = listSchema(name, LIMITS.nodes);

export const ownGroup = z
  .strictObject({
    preferredOwners: owners,
    antiAffinity: listSchema(line, 8),
    autoStart: z.boolean(),
    persistent: z.boolean(),
    failoverThreshold: wholeSchema(0, 100).nullable(),
    failoverPeriod: duration,
    autoFailback: z.boolean(),
    failbackWindow,
    ...roleFields,
    ...groupResiliencyFields,
  })
  .partial()
  .transform(({ failoverPeriod, ...group }): ScenarioGroup => ({
    ...group,
    ...(failoverPeriod !== undefined && { failoverPeriodMs: failoverPeriod }),
  }))
  .optional();

export const ownResource = z
  .strictObject({ possibleOwners: owners.default([]), policies: policies.default({}) })
  .transform((it): ScenarioResource => ({ ...it, policies: toPolicies(it.policies) }))
  .optional();

export const diskSettingFields = {
  diskResource: ownResource.meta({
    description:
      'Possible owners and policies of its disk resource; default: those of its first virtual machine',
  }),
  volumeGroup: ownGroup.meta({ description: 'Failover settings of the group of a Cluster Shared Volume' }),
};

export const coreSettingFields = {
  coreGroups: z.strictObject({ core: ownGroup, storage: ownGroup, broker: ownGroup }).optional().meta({
    description: 'Failover settings of the Cluster Group, Available Storage and the Replica Broker',
  }),
  coreResources: z
    .strictObject({ address: ownResource, name: ownResource, witness: ownResource, broker: ownResource })
    .optional()
    .meta({
      description: 'Possible owners and policies of the resources of the Cluster Group and of the broker',
    }),
};
