/** Response schemas of clusters, nodes, groups and resources. */
import { MODEL_DESCRIPTION } from '../../simulation/domain/actions/clusters.ts';
import { ROLE_SETTINGS } from '../../simulation/domain/actions/roles.ts';
import { OS_KEYS } from '../../simulation/domain/versions/cluster-os.ts';
import type { Cluster, Node, NodePhase } from '../../simulation/domain/records/failover-cluster.ts';
import type { Group, GroupWork, Resource } from '../../simulation/domain/records/groups.ts';
import type { ResourcePolicies } from '../../simulation/domain/clusters/policies.ts';
import { MODEL_NAMES, QUORUM_MODELS } from '../../simulation/domain/clusters/quorum.ts';
import { fieldSchemasOf } from './fields.ts';
import {
  clusterId,
  componentId,
  eventId,
  groupId,
  hostId,
  lunId,
  networkId,
  nodeId,
  resourceId,
  simMs,
  siteId,
  vmId,
} from './ids.ts';
import { ofCluster, ofGroup, ofNode } from './resiliency.ts';
import { entitySchema, z } from './schema.ts';
import { replicaServer } from './replicas.ts';

export const quorumModel = z.enum(QUORUM_MODELS).meta({
  description: MODEL_DESCRIPTION,
  'x-words': MODEL_NAMES,
});

export const clusterSchema = entitySchema<Cluster>()({
  replicaServer,
  replicaBroker: groupId.optional(),
  id: clusterId,
  name: z.string(),
  os: z.enum(OS_KEYS).meta({
    description:
      'Version of Windows Server of its functional level. In mixed mode, some nodes run the next one',
  }),
  mixedSince: simMs
    .optional()
    .meta({ description: 'When mixed mode began; left out unless the cluster is in it' }),
  poolOs: z
    .enum(OS_KEYS)
    .optional()
    .meta({ description: 'Version of its storage pool, until that is updated' }),
  quorumModel,
  nodes: z.array(nodeId),
  votes: z
    .object({
      dynamicQuorum: z.boolean(),
      nodesWithoutVote: z.array(nodeId).meta({ description: 'Nodes whose Assigned Vote (NodeWeight) is 0' }),
      lowerPriorityNode: nodeId.nullable(),
      preferredSite: siteId.nullable(),
      voters: z.array(nodeId).meta({ description: 'Nodes whose Current Vote (DynamicWeight) is 1' }),
      witnessVotes: z.boolean().meta({ description: 'Whether WitnessDynamicWeight is 1' }),
      lookAt: simMs
        .nullable()
        .meta({ description: 'When a postponed recalculation was or will be tried again' }),
      refusedAt: simMs.nullable().meta({ description: 'Time of the last event 5398' }),
    })
    .optional()
    .meta({ description: 'Left out before Windows Server 2012 R2, where every node has a vote' }),
  groups: z.array(groupId),
  coreGroup: groupId,
  witness: resourceId.nullable(),
  share: z
    .object({ name: z.string(), up: z.boolean(), lockedBy: hostId.nullable() })
    .nullable()
    .meta({ description: 'File share that is the witness or can become it' }),
  witnessAnswerMs: z
    .int()
    .meta({ description: 'Response time of the witness during arbitration; 0: normal' }),
  witnessFailure: z
    .object({
      since: simMs,
      tried: z.array(nodeId),
      retryAt: simMs.nullable(),
      stopsAt: simMs.nullable(),
    })
    .nullable()
    .meta({
      description:
        'While the witness is unavailable: nodes that tried to bring it Online, and the time of the next attempt',
    }),
  volumes: z.array(lunId).meta({ description: 'Volumes that all nodes have mounted' }),
  networks: z.array(networkId),
  networkTroubles: z
    .array(
      z.object({
        network: networkId,
        node: nodeId.nullable(),
        state: z.enum(['failed', 'unreachable', 'partitioned', 'down']),
        since: simMs,
        reported: z.boolean().meta({ description: 'Whether the problem lasted long enough to be logged' }),
      }),
    )
    .meta({ description: 'Network interfaces with problems; without a node: the whole network' }),
  heartbeat: z.object({ delayMs: z.int(), threshold: z.int() }),
  crossSubnet: z
    .object({ delayMs: z.int(), threshold: z.int() })
    .meta({ description: 'Heartbeat settings for routes between two subnets' }),
  crossSite: z
    .object({ delayMs: z.int(), threshold: z.int() })
    .optional()
    .meta({ description: 'Heartbeat settings between two sites; only from 2016' }),
  randomizeOwners: z.boolean(),
  ...ofCluster,
  component: componentId
    .nullable()
    .meta({ description: 'Set of connected nodes that has quorum; null while the cluster is down' }),
  dbEpoch: z.int().meta({ description: 'Version of the cluster database' }),
  witnessEpoch: z
    .int()
    .meta({ description: 'Version of the cluster database that the witness stores or records' }),
  forced: componentId.nullable().meta({
    description:
      'Set of nodes that runs with forced quorum; quorum is not checked until the set has enough votes',
  }),
  downSince: simMs.nullable(),
  downBecause: eventId,
}).meta({ id: 'Cluster' });

const nodePhase = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('stopped'), since: simMs, because: eventId, restartAt: simMs.nullable() }),
  z.object({
    kind: z.literal('joining'),
    since: simMs,
    contactAt: simMs.nullable(),
    until: simMs.nullable(),
  }),
  z.object({
    kind: z.literal('forming'),
    since: simMs,
    until: simMs,
    forced: z.literal(true).optional().meta({ description: 'Forced, without a majority' }),
  }),
  z.object({
    kind: z.literal('active'),
    since: simMs,
    component: componentId,
  }),
]) satisfies z.core.$ZodType<NodePhase>;

export const nodeSchema = entitySchema<Node>()({
  id: nodeId,
  number: z.int().meta({ description: 'Node number, from 1, in the order of joining' }),
  name: z.string(),
  host: hostId,
  cluster: clusterId,
  phase: nodePhase,
  dbEpoch: z.int().meta({ description: 'Version of the cluster database on this node' }),
  paused: z.boolean(),
  pausedSince: simMs
    .nullable()
    .meta({ description: 'null: not paused, or paused in an older version, which did not record the time' }),
  leaving: z
    .object({ since: simMs, because: eventId, evicted: z.literal(true).optional() })
    .nullable()
    .meta({
      description: 'The cluster service is stopping or the node is being evicted; its groups move first',
    }),
  ...ofNode,
  hungUntil: simMs
    .nullable()
    .meta({ description: 'Time at which a hung cluster service causes a Stop error on the node' }),
}).meta({ id: 'Node' });

const moveReason = z.enum([
  'quickMigration',
  'nodeLoss',
  'resourceFailure',
  'clusterStart',
  'placement',
  'return',
  'move',
  'idleMove',
  'leave',
  'failback',
]);

const groupWork = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('none') }),
  z.object({
    kind: z.literal('goingOffline'),
    to: nodeId.nullable(),
    reason: z.enum([...moveReason.options, 'admin']),
    stopped: z.array(resourceId).optional().meta({
      description:
        'While an administrator takes the group Offline: resources that come Online again if this fails',
    }),
  }),
  z.object({ kind: z.literal('changingOwner'), to: nodeId, since: simMs, until: simMs, reason: moveReason }),
  z.object({ kind: z.literal('movingLive'), to: nodeId, since: simMs }),
  z.object({
    kind: z.literal('comingOnline'),
    reason: z.enum([...moveReason.options, 'admin', 'restart', 'retry']),
  }),
]) satisfies z.core.$ZodType<GroupWork>;

export const groupSchema = entitySchema<Group>()({
  id: groupId,
  name: z.string(),
  kind: z.enum(['core', 'storage', 'csv', 'vm', 'broker']),
  cluster: clusterId,
  resources: z.array(resourceId),
  owner: nodeId.nullable().meta({ description: 'Owner node; null while the cluster is down' }),
  lastOwner: nodeId.nullable(),
  preferredOwners: z.array(nodeId),
  antiAffinity: z.array(z.string()),
  role: z
    .object(fieldSchemasOf(ROLE_SETTINGS))
    .optional()
    .meta({ description: 'The settings of 2012 R2 and later that were set; the others have their defaults' }),
  failoverThreshold: z.int().nullable(),
  failoverPeriodMs: z.int(),
  persistent: z.boolean(),
  autoStart: z.boolean(),
  autoFailback: z.boolean(),
  failbackWindow: z
    .object({ start: z.int(), end: z.int() })
    .nullable()
    .meta({ description: 'Hours of the day when failback is allowed; null: at any time' }),
  failbackAt: simMs.nullable().meta({ description: 'Time from which the pending failback is allowed' }),
  failbackDue: z.boolean(),
  failoverTimes: z.array(simMs),
  tried: z.array(nodeId),
  cameFrom: nodeId.nullable(),
  work: groupWork,
  heldFailure: resourceId.nullable(),
  stranded: z.boolean(),
  ...ofGroup,
  retryAt: simMs.nullable(),
  because: eventId,
}).meta({ id: 'Group' });

const policiesSchema = z.object({
  restartAction: z.literal([0, 1, 2]),
  restartThreshold: z.int(),
  restartPeriodMs: z.int(),
  restartDelayMs: z.int(),
  retryPeriodMs: z.int().nullable(),
  looksAliveMs: z.int(),
  isAliveMs: z.int(),
  pendingTimeoutMs: z.int(),
  deadlockTimeoutMs: z.int(),
  separateMonitor: z.boolean(),
}) satisfies z.core.$ZodType<ResourcePolicies>;

export const resourceSchema = entitySchema<Resource>()({
  id: resourceId,
  name: z.string(),
  type: z.enum([
    'Virtual Machine',
    'Virtual Machine Configuration',
    'Virtual Machine Replication Broker',
    'Physical Disk',
    'File Share Witness',
    'Cloud Witness',
    'Network Name',
    'IP Address',
  ]),
  group: groupId,
  dependsOn: z.array(resourceId),
  possibleOwners: z.array(nodeId).nullable(),
  state: z.enum(['Online', 'Offline', 'Failed', 'OnlinePending', 'OfflinePending']),
  since: simMs,
  until: simMs.nullable(),
  wanted: z.boolean(),
  vm: vmId.nullable(),
  lun: lunId.nullable(),
  policies: policiesSchema
    .partial()
    .nullable()
    .meta({ description: 'Policies that differ from the defaults of Windows Server 2008' }),
  restartTimes: z.array(simMs),
  retryAt: simMs.nullable().meta({ description: 'Time at which a Failed resource is tried again' }),
  hungUntil: simMs.nullable().meta({
    description:
      'Time at which the cluster terminates the Resource Monitor because a health check is not responding',
  }),
  because: eventId,
}).meta({ id: 'Resource' });
