/** Schema of the timed actions that set up hosts, host groups and clusters. */
import { z } from 'zod';
import { HEARTBEAT_SETTINGS } from '../domain/cluster-networks.ts';
import { formatDuration } from './duration.ts';
import { duration, name, whole } from './fields.ts';

const at = duration.meta({ description: 'Simulated time since the start' });

const delay = (field: 'delayMs' | 'crossSubnetDelayMs') => {
  const { property, least, most } = HEARTBEAT_SETTINGS[field];
  const range = `${formatDuration(least)} to ${formatDuration(most)}`;
  return duration
    .refine((ms) => ms >= least && ms <= most, { error: `a time from ${range} is needed` })
    .optional()
    .meta({ description: `${property}: time between two heartbeats, ${range}` });
};

const threshold = (field: 'threshold' | 'crossSubnetThreshold') => {
  const { property, least, most } = HEARTBEAT_SETTINGS[field];
  return whole(least, most)
    .optional()
    .meta({ description: `${property}: heartbeats missed in a row before the connection counts as down` });
};

export const infrastructureOrders = [
  z.strictObject({
    at,
    do: z.literal('configureHeartbeat'),
    cluster: name,
    delay: delay('delayMs'),
    threshold: threshold('threshold'),
    crossSubnetDelay: delay('crossSubnetDelayMs'),
    crossSubnetThreshold: threshold('crossSubnetThreshold'),
  }),
  z.strictObject({
    at,
    do: z.literal('changeNetworkRole'),
    network: name,
    role: z.literal([0, 1, 3], { error: 'it must be 0, 1 or 3' }).meta({
      description:
        'Use by clusters: 0 none, 1 cluster communication only, 3 cluster communication and clients',
    }),
  }),
] as const;
