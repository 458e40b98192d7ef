/** Schema of host groups, and of the timed actions that set up hosts, host groups and clusters. */
import { z } from 'zod';
import { HEARTBEAT_SETTINGS } from '../../domain/clusters/cluster-networks.ts';
import { GUEST_CLUSTER_KINDS, GUEST_NODES } from '../../domain/clusters/guest-clusters.ts';
import { OS_KEYS } from '../../domain/cluster-os.ts';
import { FABRIC_KEYS } from '../../domain/storage/fabric-names.ts';
import { HOST_LIMITS } from '../../domain/hosts/new-host.ts';
import { formatDuration } from './duration.ts';
import { duration, list, name, oneOf, text, whole, witnessShare } from './fields.ts';
import { LIMITS } from '../limits.ts';
import { clusterResiliencyFields } from './resiliency-schema.ts';

const at = duration.meta({ description: 'Simulated time since the start' });

const delay = (field: 'delayMs' | 'crossSubnetDelayMs' | 'crossSiteDelayMs') => {
  const { property, least, most } = HEARTBEAT_SETTINGS[field];
  const range = `${formatDuration(least)} to ${formatDuration(most)}`;
  return duration
    .refine((ms) => ms >= least && ms <= most, { error: `a time from ${range} is needed` })
    .optional()
    .meta({ description: `${property}: time between two heartbeats, ${range}` });
};

const threshold = (field: 'threshold' | 'crossSubnetThreshold' | 'crossSiteThreshold') => {
  const { property, least, most } = HEARTBEAT_SETTINGS[field];
  return whole(least, most)
    .optional()
    .meta({ description: `${property}: heartbeats missed in a row before the connection counts as down` });
};

const inGroup = name.optional().meta({ description: 'The name of a host group; default: All Hosts' });

export const hostGroup = z.strictObject({
  name,
  parent: name
    .nullable()
    .default(null)
    .meta({ description: 'A host group that is listed before this one; null: All Hosts' }),
  hosts: list(name, LIMITS.hosts).default([]).meta({ description: 'Hosts that are in no cluster' }),
  clusters: list(name, LIMITS.clusters).default([]),
});

export const infrastructureOrders = [
  z.strictObject({
    at,
    do: z.literal('configureHeartbeat'),
    cluster: name,
    ...clusterResiliencyFields,
    delay: delay('delayMs'),
    threshold: threshold('threshold'),
    crossSubnetDelay: delay('crossSubnetDelayMs'),
    crossSubnetThreshold: threshold('crossSubnetThreshold'),
    crossSiteDelay: delay('crossSiteDelayMs'),
    crossSiteThreshold: threshold('crossSiteThreshold'),
    routeHistoryLength: whole(0, HEARTBEAT_SETTINGS.routeHistoryLength.most)
      .optional()
      .meta({ description: 'RouteHistoryLength: heartbeats that the cluster log keeps' }),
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
  z.strictObject({
    at,
    do: z.literal('createCluster'),
    name,
    nodes: list(name, LIMITS.nodes, 1),
    model: oneOf(['NM', 'NDM', 'NFSM', 'DO', 'NCM']).optional().meta({
      description:
        'Default: the model of the witness; without one, NDM for an even number of nodes and NM for an odd one',
    }),
    lun: name
      .optional()
      .meta({ description: 'The witness disk; default: a small unused LUN, or else a new one' }),
    share: witnessShare.optional().meta({ description: 'The file share witness, with NFSM' }),
    ignoreFailedTests: z
      .boolean()
      .default(false)
      .meta({ description: 'Create the cluster even if a validation test fails' }),
  }),
  z.strictObject({
    at,
    do: z.literal('createGuestCluster'),
    name,
    kind: oneOf(GUEST_CLUSTER_KINDS),
    members: list(name, GUEST_NODES.most, GUEST_NODES.least).meta({
      description: 'Its nodes: running virtual machines. The application starts on the first one',
    }),
    lun: name.optional().meta({
      description: 'The disk that its nodes share over iSCSI; default: a new LUN, or none for exchange-ccr',
    }),
    keepApart: z.boolean().default(true).meta({
      description: 'Put its nodes in the same anti-affinity class, so that they fail over to different hosts',
    }),
  }),
  z.strictObject({
    at,
    do: z.literal('addHost'),
    name,
    like: name
      .optional()
      .meta({ description: 'The host whose values fill in what is left out; default: the newest host' }),
    model: text(80).optional(),
    ramMB: whole(...HOST_LIMITS.ramMB, 'MB').optional(),
    logicalCpus: whole(...HOST_LIMITS.logicalCpus).optional(),
    adapters: list(name, HOST_LIMITS.adapters)
      .optional()
      .meta({ description: 'The network of each adapter' }),
    fabric: oneOf(FABRIC_KEYS).optional(),
    os: oneOf(OS_KEYS).optional(),
    edition: oneOf(['Standard', 'Enterprise', 'Datacenter']).optional(),
    install: oneOf(['Full', 'Core']).optional(),
    logo: z.boolean().optional(),
    hostGroup: inGroup,
  }),
  z.strictObject({
    at,
    do: z.literal('addHostAdapter'),
    host: name,
    network: name.optional().meta({ description: 'Default: the network for virtual machines' }),
  }),
  z.strictObject({ at, do: z.literal('createHostGroup'), name, parent: inGroup }),
  z.strictObject({ at, do: z.literal('renameHostGroup'), hostGroup: name, name }),
  z.strictObject({ at, do: z.literal('deleteHostGroup'), hostGroup: name }),
  z.strictObject({ at, do: z.literal('moveHost'), host: name, to: inGroup }),
  z.strictObject({ at, do: z.literal('moveCluster'), cluster: name, to: inGroup }),
] as const;
