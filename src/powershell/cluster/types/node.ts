/** The object of Get-ClusterNode. */
import type { NodeId } from '../../../simulation/domain/ids.ts';
import { nodeState, type NodeState } from '../../../simulation/domain/records/failover-cluster.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import { hasAssignedVote, votersOf } from '../../../simulation/domain/clusters/votes.ts';
import type { Connection } from '../../connection/connection.ts';
import { objectType } from '../../connection/definitions.ts';
import { drainsToTarget } from '../../connection/drafts.ts';
import {
  forcedSide,
  itemById,
  MODULE,
  NAMESPACE,
  runningCluster,
  type ClusterItem,
  type ClusterObject,
} from '../items.ts';
import { BUILDS } from '../../../simulation/domain/versions/builds.ts';
import { changeVotes, clusterPropertyOf } from './cluster.ts';
import { DRAIN_STATUS, NODE_STATE, NODE_STATUS, NODE_TYPE } from './enums.ts';
import { since, toFlag } from './properties.ts';
import { hostOs } from '../../../simulation/domain/versions/cluster-os.ts';

type NodeItem = ClusterObject<'nodes'>;

/** Works even while the cluster is down, so that the commands that start and stop it can show their nodes. */
export const stateOfNode = async (c: Connection, item: NodeItem): Promise<NodeState> => {
  const node = await c.record(item);
  const side = await forcedSide(c, item.of);
  // The forced side does not know which nodes the other side has isolated or quarantined.
  if (side) return nodeState({ ...node, isolation: null, quarantine: null }, side);
  const { members } = await c.read('clusterMembers', { params: { cluster: node.cluster } });
  return nodeState(node, members);
};

/**
 * Returns the state as seen from the prompt's computer. A node that cannot reach the members is Joining only in its own
 * view; they see it as Down.
 */
export const seenStateOfNode = async (c: Connection, item: NodeItem): Promise<NodeState> => {
  const { phase, cluster } = await c.record(item);
  const state = await stateOfNode(c, item);
  if (state !== 'Joining' || c.whereabouts.name === item.name) return state;
  const { members } = await c.read('clusterMembers', { params: { cluster } });
  return members.length === 0 || (phase.kind === 'joining' && phase.contactAt !== null) ? state : 'Down';
};

const DRAINS = {
  running: 'InProgress',
  completed: 'Completed',
  failed: 'Failed',
  canceled: 'Failed',
} as const;

type DrainStatus = 'NotInitiated' | (typeof DRAINS)[keyof typeof DRAINS];

/** Returns the status of the last drain since the node was paused. */
const drainStatus = async (c: Connection, item: NodeItem): Promise<DrainStatus> => {
  const { host, pausedSince } = await c.record(item);
  const moves = drainsToTarget(c).get(item.id);
  if (moves?.pausedSince === pausedSince) {
    const jobs = await c.table('jobs');
    const states = moves.jobs.map((job) => (job && jobs.get(job)?.state) ?? 'completed');
    if (states.includes('running')) return 'InProgress';
    return moves.isWhole && states.every((it) => it === 'completed') ? 'Completed' : 'Failed';
  }
  const drain = (await c.list('jobs')).findLast(
    (job) => job.kind === 'evacuateNode' && job.host === host && job.startedAt >= (pausedSince ?? Infinity),
  );
  return drain ? DRAINS[drain.state] : 'NotInitiated';
};

const setWeight = async (c: Connection, item: NodeItem, hasVote: boolean): Promise<void> => {
  const { host, cluster } = await c.record(item);
  const { nodesWithoutVote = [] } = await c.read('quorum', { params: { cluster } });
  const others = nodesWithoutVote.filter((other) => other !== host);
  await changeVotes(c, item.of, { nodesWithoutVote: hasVote ? others : [...others, host] });
};

/** In mixed mode, the nodes of a cluster differ. */
const buildOf = async (item: NodeItem, c: Connection) => {
  const { os } = (await c.table('hosts')).get((await c.record(item)).host)!;
  return BUILDS[hostOs({ os, otherOs: false }, item.of)];
};

export const NODE = objectType<NodeItem>({
  name: `${NAMESPACE}.ClusterNode`,
  module: MODULE,
  reference: { kind: 'nodes', id: ({ id }) => id },
  text: ({ name }) => name,
  properties: {
    BuildNumber: async (item, c) => (await buildOf(item, c)).build,
    Cluster: clusterPropertyOf,
    ...since<NodeItem>('drain', {
      DrainStatus: { get: async (item, c) => DRAIN_STATUS.of(await drainStatus(c, item)) },
    }),
    ...since<NodeItem>('dynamicQuorum', {
      DynamicWeight: {
        get: async ({ of, id }, c) => Number(votersOf(await runningCluster(c, of)).includes(id)),
      },
    }),
    Id: async (item, c) => `${(await c.record(item)).number}`,
    MajorVersion: async (item, c) => (await buildOf(item, c)).major,
    MinorVersion: async (item, c) => (await buildOf(item, c)).minor,
    Model: async (item, c) => (await c.table('hosts')).get((await c.record(item)).host)!.model,
    Name: ({ name }) => name,
    NodeName: ({ name }) => name,
    ...since<NodeItem>('nodeWeights', {
      NodeWeight: {
        get: async ({ of, id }, c) => Number(hasAssignedVote(await runningCluster(c, of), id)),
        set: (item, value, c) => setWeight(c, item, toFlag(value)),
      },
    }),
    // Windows shows isolation and quarantine only in StatusInformation.
    State: async (item, c) => {
      const state = await seenStateOfNode(c, item);
      return NODE_STATE.of(state === 'Isolated' || state === 'Quarantined' ? 'Down' : state);
    },
    ...since<NodeItem>('isolation', {
      StatusInformation: {
        get: async (item, c) => {
          const [state, drain] = [await stateOfNode(c, item), await drainStatus(c, item)];
          if (state === 'Isolated' || state === 'Quarantined') return NODE_STATUS.of(state);
          return NODE_STATUS.of(drain === 'NotInitiated' ? 'Normal' : (`Drain${drain}` as const));
        },
      },
      Type: { get: () => NODE_TYPE.of('Node') },
    }),
  },
  table: ({ of }) => {
    // Windows changed the columns in 2012 and again in 2019, the version that `usbWitness` identifies.
    if (can(of.os, 'usbWitness')) return ['Name', 'State', 'Type'];
    const id = {
      label: 'ID',
      get: async (item: NodeItem, c: Connection) => `${(await c.record(item)).number}`,
    };
    return can(of.os, 'nodeWeights') ? ['Name', id, 'State'] : ['Name', 'State'];
  },
  list: ['Name', 'Id', 'State'],
});

export const nodeObject = async (c: Connection, of: ClusterItem, id: NodeId | null) =>
  id === null ? null : NODE.of(await itemById(c, of, 'nodes', id));
