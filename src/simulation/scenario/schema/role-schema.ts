/** The settings in a datacenter file with which a cluster of 2012 R2 or later moves and starts its roles. */
import { z } from 'zod';
import {
  AFFINITIES,
  BALANCING_LEVELS,
  BALANCING_MODES,
  LONGEST_WAIT_SECONDS,
  MAX_SIMULTANEOUS_MIGRATIONS,
  MAX_SETS,
  PRIORITIES,
  READY_WHEN,
  TRANSPORTS,
  MOVE_TYPES,
} from '../../domain/roles/settings.ts';
import { line, listSchema, oneOf, wholeSchema } from './fields.ts';

const optional = <S extends z.ZodType>(schema: S, description: string) =>
  schema.optional().meta({ description });

const seconds = wholeSchema(0, LONGEST_WAIT_SECONDS, 'seconds');

/** Fields of a virtual machine. */
export const roleFields = {
  priority: optional(oneOf(PRIORITIES), 'Start order and preemption; none: No Auto Start. Default: medium'),
  protectedNetwork: optional(z.boolean(), 'Live migrate it if its host loses its network. Default: true'),
  moveType: optional(oneOf(MOVE_TYPES), 'How a drain moves it: by live or quick migration. Default: live'),
  inSet: optional(line.nullable(), 'The set that it is in; needs 2016'),
  needsSets: optional(listSchema(line, MAX_SETS), 'The sets that start before it; needs 2016'),
  readyWhen: optional(oneOf(READY_WHEN), 'When roles that need its set may start. Default: starting'),
  readyDelaySeconds: optional(seconds, 'Roles that need its set wait this much longer. Default: 20'),
  affinityRule: optional(
    z.strictObject({ name: line, type: oneOf(AFFINITIES), hard: z.boolean().default(true) }).nullable(),
    'Roles with the same name and type of rule are kept together or apart; needs 2022',
  ),
};

const clusterFields = {
  liveMigrations: optional(
    wholeSchema(1, MAX_SIMULTANEOUS_MIGRATIONS),
    'At once for each node. Default: 2, and 1 from 2022 on',
  ),
  transport: optional(oneOf(TRANSPORTS), 'Of live migrations. Default: compression'),
  storageMigrations: optional(
    wholeSchema(1, MAX_SIMULTANEOUS_MIGRATIONS),
    'At once for each node. Default: 2',
  ),
  drainOnShutdown: optional(z.boolean(), 'A node is drained before it shuts down. Default: true'),
  preferredOwnerWaitSeconds: optional(seconds, 'When the cluster starts. Default: 120'),
  hardAntiAffinity: optional(z.boolean(), 'Roles of one class never start on the same node. Default: false'),
  balancing: optional(oneOf(BALANCING_MODES), 'Load balancing; needs 2016. Default: always'),
  balancingLevel: optional(
    oneOf(BALANCING_LEVELS),
    'Above 80 %, above 70 %, or 5 % above the average. Default: low',
  ),
};

export const roleSettings = optional(
  z.strictObject(clusterFields),
  'How the cluster moves and starts its roles; needs 2012 R2',
);
