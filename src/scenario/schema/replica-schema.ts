/** Schema of Hyper-V Replica: replica servers, the replica of a virtual machine, and the timed actions. */
import { z } from 'zod';
import { END_ACTIONS } from '../../domain/replica/actions.ts';
import { ADDRESS_PATTERN, ADDRESS_RULE } from '../../domain/replica/address.ts';
import {
  AUTHENTICATIONS,
  FREQUENCIES,
  MOST_RECOVERY_POINTS,
  REPLICA_ENDS,
  STARTING_STATES,
  USUAL_REPLICA,
  LONGEST_DELAY_MS,
} from '../../domain/replica/replica.ts';
import { duration, list, name, oneOf, whole } from './fields.ts';

const port = whole(1, 65_535, '');
const address = z.string().regex(ADDRESS_PATTERN, ADDRESS_RULE).nullable();
const excludedDisks = list(z.string().max(260), 64)
  .default([])
  .meta({ description: 'Disks that are not copied' });

export const replicaServer = z
  .strictObject({
    lun: name.optional().meta({ description: 'The LUN that receives replicas' }),
    authentication: oneOf(AUTHENTICATIONS).default('kerberos'),
    port: port.optional(),
  })
  .optional()
  .meta({ description: 'It accepts replicas. A cluster needs a replicaBroker for this' });

export const replicaBroker = name.optional().meta({ description: 'Name of its Hyper-V Replica Broker role' });

export const replica = z
  .strictObject({
    to: name.meta({ description: 'The cluster or single host that has the replica' }),
    lun: name.optional().meta({ description: 'The LUN of the replica; default: that of the replica server' }),
    frequencySeconds: z.literal(FREQUENCIES).default(300),
    recoveryPoints: whole(0, MOST_RECOVERY_POINTS, 'points')
      .default(0)
      .meta({ description: 'Hourly ones, besides the latest' }),
    autoResynchronize: z.boolean().default(USUAL_REPLICA.autoResynchronize),
    connected: z
      .boolean()
      .default(USUAL_REPLICA.connected)
      .meta({ description: 'The network adapters of the replica are connected' }),
    failoverAddress: address
      .default(null)
      .meta({ description: 'The IP address of the guest after a failover' }),
    excludedDisks,
    state: oneOf(STARTING_STATES).default('Replicating'),
    lastCopyAgeMinutes: whole(0, 527_040, 'minutes')
      .default(0)
      .meta({ description: 'Age of the last copy at the start' }),
  })
  .optional()
  .meta({ description: 'Hyper-V Replica keeps a copy of it' });

const at = duration.meta({ description: 'Simulated time since the start' });
const [yes, no] = [z.boolean().default(true), z.boolean().default(false)];
const point = whole(0, 1_000, '')
  .default(0)
  .meta({ description: '0: the latest recovery point; 1: the newest hourly one' });
/** The action refuses a frequency or a number of points that Hyper-V does not have. */
const settings = {
  frequencySeconds: whole(1, 86_400, 'seconds').optional(),
  recoveryPoints: whole(0, 1_000, 'points').optional(),
  autoResynchronize: z.boolean().optional(),
  connected: z.boolean().optional(),
  failoverAddress: address.optional(),
  resyncFromMinute: whole(0, 1_439, 'minutes').optional(),
  resyncToMinute: whole(0, 1_439, 'minutes').optional(),
};

export const replicaOrders = [
  z.strictObject({ at, do: z.literal('addReplicaBroker'), cluster: name, name }),
  z.strictObject({
    at,
    do: z.literal('configureReplicaServer'),
    host: name,
    enabled: yes,
    lun: name.optional(),
    authentication: oneOf(AUTHENTICATIONS).optional(),
    port: port.optional(),
  }),
  z.strictObject({
    at,
    do: z.literal('enableReplication'),
    vm: name,
    to: name.optional().meta({ description: 'A single host, or any node of a cluster' }),
    lun: name.optional(),
    excludedDisks,
    start: yes,
    ...settings,
  }),
  z.strictObject({
    at,
    do: z.literal('configureVmReplication'),
    vm: name,
    allDisks: z.boolean().optional(),
    ...settings,
  }),
  z.strictObject({
    at,
    do: z.literal('startInitialReplication'),
    vm: name,
    delayMs: whole(0, LONGEST_DELAY_MS, 'milliseconds').optional(),
    onMedia: z.boolean().optional(),
  }),
  z.strictObject({ at, do: z.literal('startTestFailover'), vm: name, point }),
  z.strictObject({ at, do: z.literal('plannedFailover'), vm: name, shutDown: no, reverse: yes, start: yes }),
  z.strictObject({ at, do: z.literal('failOverVm'), vm: name, point, start: yes }),
  z.strictObject({ at, do: z.literal('reverseVmReplication'), vm: name, start: yes }),
  z.strictObject({ at, do: z.literal(END_ACTIONS), vm: name, end: oneOf(REPLICA_ENDS).optional() }),
] as const;
