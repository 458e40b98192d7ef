/** Derives the quorum status of each cluster, as numbers and one sentence. */
import {
  isStopped,
  stopLabel,
  type ClusterDiagnosis,
  type StopLabel,
} from '../../../../simulation/domain/diagnosis.ts';
import type { ClusterId } from '../../../../simulation/domain/ids.ts';
import type {
  Cluster,
  Component,
  QuorumModel,
} from '../../../../simulation/domain/records/failover-cluster.ts';
import { spareVotesOf } from '../../../../simulation/domain/clusters/quorum.ts';
import { countAmong, isDynamic } from '../../../../simulation/domain/clusters/votes.ts';
import { clusterDiagnosisIn } from '../blocked.ts';
import type { DatacenterState, DatacenterStore } from '../../datacenter-store.ts';
import { incrementalRows } from '../../memo/incremental.ts';
import { membershipIn } from '../hosts/host-rows.ts';
import { healthSentenceOf } from './health-sentence.ts';

export type ClusterHealth = {
  id: ClusterId;
  name: string;
  model: QuorumModel;
  /** Its votes are recalculated after each change. */
  dynamic: boolean;
  up: boolean;
  /** Why it is stopped, in a few words; null while it is up. */
  stop: StopLabel | 'Stopped' | null;
  /** The cluster runs with forced quorum, so quorum is not evaluated until enough votes return. */
  forced: boolean;
  deciding: 'regroup' | 'arbitration' | null;
  /** Its members are on several sides: it has not yet noticed a split. */
  isSplit: boolean;
  nodes: number;
  members: number;
  votes: number;
  total: number;
  need: number;
  witness: 'none' | 'votes' | 'does not vote';
  survives: number;
  /** How many more servers its storage pool can lose, if that is no more than its votes allow. */
  poolSpare?: number;
  sentence: string;
  /** Set if the sentence only counts the votes or servers that the cluster has to spare. */
  isMargin?: true;
};

type HealthContext = {
  cluster: Cluster;
  /** The membership that runs the cluster. A stopped cluster has none. */
  component: Component | undefined;
  diagnosis: ClusterDiagnosis | undefined;
  state: DatacenterState;
};

type Status = Pick<ClusterHealth, 'up' | 'stop' | 'forced' | 'deciding' | 'isSplit'>;
type Votes = Pick<ClusterHealth, 'nodes' | 'members' | 'votes' | 'total' | 'need' | 'witness' | 'survives'>;

const stopOf = ({ component, diagnosis, state }: HealthContext): ClusterHealth['stop'] => {
  if (component) return null;
  if (diagnosis && isStopped(diagnosis)) return stopLabel(diagnosis);
  return state.isRedacted ? 'Stopped' : 'No quorum';
};

const statusOf = (context: HealthContext): Status => {
  const { cluster, component, diagnosis } = context;
  const phase = component?.phase.kind;
  const sidesWithMembers = (diagnosis?.split ?? []).filter(({ nodes }) =>
    nodes.some((id) => component?.members.includes(id)),
  );
  return {
    up: component !== undefined,
    stop: stopOf(context),
    forced: component !== undefined && cluster.forced === component.id,
    deciding: phase === 'regrouping' ? 'regroup' : phase === 'arbitrating' ? 'arbitration' : null,
    isSplit: sidesWithMembers.length > 1,
  };
};

/** Counts the votes of the members and the witness. A stopped cluster has no members, so its strongest side is counted. */
const quorumCountOf = ({ cluster, component, diagnosis, state }: HealthContext) => {
  if (!component) {
    const side = diagnosis?.sides.at(0);
    return countAmong(cluster, side?.nodes ?? [], side?.hasWitness ?? false);
  }
  const witness = cluster.witness === null ? undefined : state.tables.resources.get(cluster.witness);
  return countAmong(cluster, component.members, witness?.state === 'Online');
};

const votesOf = (context: HealthContext): Votes => {
  const { cluster, component, diagnosis } = context;
  const count = quorumCountOf(context);
  const members = component?.members.length ?? 0;
  return {
    nodes: cluster.nodes.length,
    members,
    votes: count.votes,
    total: count.total,
    need: count.need,
    witness: cluster.witness === null ? 'none' : count.witnessVotes ? 'votes' : 'does not vote',
    survives: component && !diagnosis?.isAboutToStop ? spareVotesOf(cluster.quorumModel, count, members) : 0,
  };
};

const healthOf = (cluster: Cluster, state: DatacenterState): ClusterHealth => {
  const component = cluster.component === null ? undefined : state.tables.components.get(cluster.component);
  const context = { cluster, component, diagnosis: clusterDiagnosisIn(state, cluster.id), state };
  const health = {
    id: cluster.id,
    name: cluster.name,
    model: cluster.quorumModel,
    dynamic: isDynamic(cluster),
    ...statusOf(context),
    ...votesOf(context),
  };
  return { ...health, ...healthSentenceOf(cluster, health, state) };
};

export const clusterHealthIn = incrementalRows('clusters', {
  shared: (state) => [membershipIn(state), state.diagnosis.clusters, state.versions.arrays, state.isRedacted],
  touched: ({ tables }, { resources = [] }) => {
    const changed = new Set(resources);
    return [...tables.clusters.values()].filter(({ witness }) => changed.has(witness!)).map(({ id }) => id);
  },
  rowOf: healthOf,
});

export const clusterHealth = (store: DatacenterStore): readonly ClusterHealth[] =>
  clusterHealthIn(store.getState());
