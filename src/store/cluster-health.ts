/** How the quorum of a cluster stands, in numbers and in one sentence. */
import type { ClusterId } from '../domain/ids.ts';
import type { Cluster, QuorumModel } from '../domain/records/failover-cluster.ts';
import { countVotes, survivesMore, witnessName } from '../domain/quorum.ts';
import type { DatacenterState, DatacenterStore } from './datacenter-store.ts';
import { followedRows } from './followed.ts';
import { membershipIn } from './host-rows.ts';

export type ClusterHealth = {
  id: ClusterId;
  name: string;
  model: QuorumModel;
  up: boolean;
  /** It runs by force: quorum is not evaluated until the votes are there. */
  forced: boolean;
  deciding: 'regroup' | 'arbitration' | null;
  nodes: number;
  members: number;
  votes: number;
  total: number;
  need: number;
  witness: 'none' | 'votes' | 'does not vote';
  survives: number;
  sentence: string;
};

const plural = (count: number, one: string): string => `${count} ${one}${count === 1 ? '' : 's'}`;

const sentenceOf = (health: Omit<ClusterHealth, 'sentence'>): string => {
  if (!health.up)
    return `${health.name} is down: ${health.votes} of ${health.total} votes, ${health.need} needed`;
  if (health.forced)
    return `${health.name} is running with forced quorum: ${health.votes} of ${health.total} votes, ${health.need} needed`;
  if (health.deciding === 'regroup')
    return `${health.name} is regrouping: its nodes are agreeing on the new membership`;
  if (health.deciding === 'arbitration')
    return `${health.name} is arbitrating for the ${witnessName(health.model)}`;
  const what = health.model === 'DO' ? 'node' : 'vote';
  return health.survives === 0
    ? `${health.name} goes down if it loses one more ${what}`
    : `${health.name} can lose ${plural(health.survives, `more ${what}`)} and stay up`;
};

const healthOf = (cluster: Cluster, { tables }: DatacenterState): ClusterHealth => {
  const component = cluster.component === null ? undefined : tables.components.get(cluster.component);
  const waiting = cluster.nodes.filter((id) => tables.nodes.get(id)?.phase.kind !== 'stopped').length;
  const members = component?.members.length ?? 0;
  const witness = cluster.witness === null ? undefined : tables.resources.get(cluster.witness);
  const count = countVotes(
    cluster.quorumModel,
    cluster.nodes.length,
    component ? members : waiting,
    component !== undefined && witness?.state === 'Online',
  );
  const phase = component?.phase.kind;
  const health: Omit<ClusterHealth, 'sentence'> = {
    id: cluster.id,
    name: cluster.name,
    model: cluster.quorumModel,
    up: component !== undefined,
    forced: component !== undefined && cluster.forced === component.id,
    deciding: phase === 'regrouping' ? 'regroup' : phase === 'arbitrating' ? 'arbitration' : null,
    nodes: cluster.nodes.length,
    members,
    votes: count.votes,
    total: count.total,
    need: count.need,
    witness: cluster.witness === null ? 'none' : count.witnessVotes ? 'votes' : 'does not vote',
    survives: component ? survivesMore(cluster.quorumModel, count, members) : 0,
  };
  return { ...health, sentence: sentenceOf(health) };
};

export const clusterHealthIn = followedRows('clusters', {
  shared: membershipIn,
  touched: ({ tables }, { resources = [] }) => {
    const changed = new Set(resources);
    return [...tables.clusters.values()].filter(({ witness }) => changed.has(witness!)).map(({ id }) => id);
  },
  rowOf: healthOf,
});

export const clusterHealth = (store: DatacenterStore): readonly ClusterHealth[] =>
  clusterHealthIn(store.getState());
