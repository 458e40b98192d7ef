/** Writes the sentence on the health of a cluster: its worst problem, or else how much more it can lose. */
import { witnessName } from '../../../../simulation/domain/clusters/quorum.ts';
import type { ClusterDiagnosis } from '../../../../simulation/domain/diagnosis.ts';
import type { Pool } from '../../../../simulation/domain/pools/pool.ts';
import type { Cluster } from '../../../../simulation/domain/records/failover-cluster.ts';
import type { DatacenterState, Tables } from '../../datacenter-store.ts';
import { clusterDiagnosisIn } from '../blocked.ts';
import type { ClusterHealth } from './cluster-health.ts';

type HealthSentence = Pick<ClusterHealth, 'poolSpare' | 'sentence' | 'isMargin'>;
type QuorumHealth = Omit<ClusterHealth, keyof HealthSentence>;

const plural = (count: number, one: string): string => `${count} ${one}${count === 1 ? '' : 's'}`;

const unitOf = ({ model }: Pick<ClusterHealth, 'model'>): string => (model === 'DO' ? 'node' : 'vote');

const countText = ({ votes, total, need }: Pick<ClusterHealth, 'votes' | 'total' | 'need'>): string =>
  `${votes} of ${plural(total, 'vote')}, ${need} needed`;

/** Describes the worst problem with the quorum of a cluster. Returns null if it runs normally and has votes to spare. */
const problemOf = (
  health: QuorumHealth,
  diagnosis: ClusterDiagnosis | undefined,
  onlyVoter: string | undefined,
): string | null => {
  const lacks = diagnosis?.stop?.lacks;
  if (lacks === 'time') return `${health.name} is down, and will start automatically`;
  if (health.stop === 'Stopped') return `${health.name} is down`;
  if (!health.up)
    return `${health.name} is down: ${health.stop === 'No quorum' ? countText(health) : health.stop?.toLowerCase()}`;
  if (diagnosis?.isAboutToStop && !health.deciding) return `${health.name} is about to stop`;
  if (health.forced) return `${health.name} is running with forced quorum: ${countText(health)}`;
  if (health.deciding === 'regroup')
    return `${health.name} is regrouping: its nodes are agreeing on the new membership`;
  if (health.deciding === 'arbitration')
    return `${health.name} is arbitrating for the ${witnessName(health.model)}`;
  if (health.isSplit) return `${health.name} is split, and has not yet decided which nodes stay`;
  if (onlyVoter !== undefined) return `${health.name} goes down if ${onlyVoter} fails`;
  return health.survives === 0 ? `${health.name} goes down if it loses one more ${unitOf(health)}` : null;
};

const poolSentence = ({ name }: Cluster, { spare }: Pool): string =>
  spare === 0
    ? `The storage of ${name} has no server to spare`
    : `The storage of ${name} can lose ${plural(spare, 'more server')}`;

/** Returns the name of the node that has the only vote of a cluster, if there is such a node. */
const onlyVoterOf = (cluster: Cluster, { total }: QuorumHealth, { nodes }: Tables): string | undefined => {
  const voter = total === 1 && cluster.quorumModel !== 'DO' ? cluster.votes?.voters[0] : undefined;
  return voter && nodes.get(voter)?.name;
};

/** Returns the storage pool of a cluster if it can lose no more servers than the votes allow, so that it sets the margin. */
const limitingPoolOf = (health: QuorumHealth, state: DatacenterState): Pool | undefined => {
  // In a drill, the learner must think of the storage unaided.
  if (state.isRedacted) return undefined;
  if (health.survives === 0 || health.deciding || health.forced) return undefined;
  const pool = [...state.tables.arrays.values()].find((it) => it.pool?.cluster === health.id)?.pool;
  return pool && pool.spare <= health.survives ? pool : undefined;
};

export const healthSentenceOf = (
  cluster: Cluster,
  health: QuorumHealth,
  state: DatacenterState,
): HealthSentence => {
  const pool = limitingPoolOf(health, state);
  if (pool) return { poolSpare: pool.spare, sentence: poolSentence(cluster, pool), isMargin: true };
  const diagnosis = clusterDiagnosisIn(state, cluster.id);
  const problem = problemOf(health, diagnosis, onlyVoterOf(cluster, health, state.tables));
  if (problem !== null) return { sentence: problem };
  // The sentence counts votes instead of promising node failures, because a node can take the vote of the witness with it.
  return {
    sentence: `${health.name} has ${plural(health.survives, unitOf(health))} to spare`,
    isMargin: true,
  };
};
