/** The operations that set up hosts, host groups and clusters. */
import { HEARTBEAT_SETTINGS, NETWORK_ROLES } from '../../domain/cluster-networks.ts';
import type { HeartbeatSettings } from '../../domain/infrastructure.ts';
import { clusterId, networkId } from './ids.ts';
import { operation } from './operation.ts';
import { whole, z } from './schema.ts';

const setting = (field: keyof HeartbeatSettings, description: string) => {
  const { label: title, property, least, most } = HEARTBEAT_SETTINGS[field];
  return whole(least, most).meta({ title, description: `${description} (${property})` });
};

const heartbeatShape = {
  delayMs: setting('delayMs', 'Time between two heartbeats'),
  threshold: setting('threshold', 'Heartbeats that are missed in a row before a node counts as lost'),
  crossSubnetDelayMs: setting('crossSubnetDelayMs', 'The delay for nodes on different subnets'),
  crossSubnetThreshold: setting('crossSubnetThreshold', 'The threshold for nodes on different subnets'),
};

const heartbeatBody = z.strictObject(heartbeatShape).partial();

const roleBody = z.strictObject({
  role: z.literal([0, 1, 3]).meta({
    description: 'Applies to every cluster that has a node on this network',
    'x-words': NETWORK_ROLES,
  }),
});

/** What the catalogue of actions does not say. */
export const INFRASTRUCTURE_DETAILS = {
  configureHeartbeat: {
    summary:
      'Heartbeat settings: a node counts as lost after the delay multiplied by the threshold. Lower values start a failover sooner; higher values ride out short network outages',
    body: heartbeatBody,
    ifMatch: 'the heartbeat settings',
    present: 'heartbeat',
  },
  changeNetworkRole: {
    summary:
      'Change network role: whether clusters send heartbeats over the network, and whether clients can use it',
    body: roleBody,
    ifMatch: 'the role',
    present: 'networkRole',
  },
} as const;

/** The arguments as the journal stores them. */
export const infrastructureArgs = {
  configureHeartbeat: z.object({ cluster: clusterId, ...heartbeatBody.shape }),
  changeNetworkRole: z.object({ network: networkId, ...roleBody.shape }),
};

export const infrastructureSettings = {
  heartbeat: operation({
    method: 'GET',
    path: '/clusters/{cluster}/heartbeat',
    tag: 'Clusters',
    summary: 'Heartbeat settings of a cluster',
    params: z.strictObject({ cluster: clusterId }),
    answer: { status: 200, schema: z.object(heartbeatShape) },
  }),
  networkRole: operation({
    method: 'GET',
    path: '/networks/{network}/role',
    tag: 'Clusters',
    summary: 'Role of a network',
    params: z.strictObject({ network: networkId }),
    answer: { status: 200, schema: roleBody },
  }),
};
