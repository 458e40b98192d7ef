/** Schema of Hyper-V Replica: replica servers, and the replica of a virtual machine. */
import { z } from 'zod';
import {
  AUTHENTICATIONS,
  FREQUENCIES,
  MAX_RECOVERY_POINTS,
  STARTING_STATES,
  DEFAULT_REPLICA,
} from '../../domain/replica/replica.ts';
import { TEXTS } from './action-fields.ts';
import { listSchema, name, oneOf, wholeSchema } from './fields.ts';

const port = wholeSchema(1, 65_535, '');
const minuteOfDay = wholeSchema(0, 1_439, 'minutes').optional();
const address = TEXTS.address({}).nullable();
const excludedDisks = listSchema(z.string().max(260), 64)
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
    recoveryPoints: wholeSchema(0, MAX_RECOVERY_POINTS, 'points')
      .default(0)
      .meta({ description: 'Hourly ones, besides the latest' }),
    autoResynchronize: z.boolean().default(DEFAULT_REPLICA.autoResynchronize),
    connected: z
      .boolean()
      .default(DEFAULT_REPLICA.connected)
      .meta({ description: 'The network adapters of the replica are connected' }),
    failoverAddress: address
      .default(null)
      .meta({ description: 'The IP address of the guest after a failover' }),
    resyncFromMinute: minuteOfDay.meta({
      description: 'When an automatic resynchronization may begin, in minutes after midnight; default: 1110',
    }),
    resyncToMinute: minuteOfDay.meta({ description: 'The end of that window; default: 360' }),
    isRefused: z
      .boolean()
      .optional()
      .meta({ description: 'The other end has stopped accepting replicas, so it needs no replicaServer' }),
    excludedDisks,
    state: oneOf(STARTING_STATES).default('Replicating'),
    lastCopyAgeMinutes: wholeSchema(0, 527_040, 'minutes')
      .default(0)
      .meta({ description: 'Age of the last copy at the start' }),
  })
  .optional()
  .meta({ description: 'Hyper-V Replica keeps a copy of it' });
