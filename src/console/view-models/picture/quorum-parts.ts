/** The witness of a cluster, and the sides of a split with their votes. All counts are those of the diagnosis. */
import type { ClusterDiagnosis, QuorumSide } from '../../../simulation/domain/diagnosis.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { Cluster } from '../../../simulation/domain/records/failover-cluster.ts';
import { countingModel, votersAmong } from '../../../simulation/domain/clusters/votes.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { clusterDiagnosisIn } from '../../store/selectors/blocked.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';
import { isContested, isGone } from './luns.ts';
import { hostOfNode } from './moves.ts';
import {
  atRisk,
  failed,
  fine,
  halted,
  movingCondition,
  partId,
  picturePartOf,
  type PartCondition,
  type PicturePart,
} from './part-state.ts';

export type WitnessPart = PicturePart & { votes: boolean; isShare: boolean };
export type SidePart = PicturePart &
  Pick<QuorumSide, 'votes' | 'hasWitness'> & { hosts: HostId[]; total: number; need: number };

const sidesIn = ({ split, stop, sides }: ClusterDiagnosis): QuorumSide[] =>
  split ?? (stop !== null && sides.length > 1 ? sides : []);

/** Returns no sides while all running nodes can reach each other. */
export const sidePartsOf = ({ id, component, forced }: Cluster, state: DatacenterState): SidePart[] => {
  const diagnosis = clusterDiagnosisIn(state, id);
  if (!diagnosis) return [];
  const { total, need, stop } = diagnosis;
  const byForce =
    (forced !== null && forced === component && state.tables.components.get(forced)?.members) || [];
  return sidesIn(diagnosis).map(({ nodes, votes, hasWitness }, i) => {
    const word = `${votes} of ${formatQuantity(total, 'vote')}`;
    const isForced = byForce.some((node) => nodes.includes(node));
    const condition = isForced ? atRisk(word) : votes >= need && stop === null ? fine(word) : halted(word);
    return {
      ...picturePartOf(partId(id, `side-${i + 1}`), 'side', `Side ${i + 1}`, condition),
      isForward: true,
      hosts: nodes.flatMap((node) => hostOfNode(state.tables, node) ?? []),
      votes,
      hasWitness,
      total,
      need,
    };
  });
};

const witnessCondition = (cluster: Cluster, tables: Tables, votes: boolean): PartCondition => {
  const resource = tables.resources.get(cluster.witness!);
  const lun = resource?.lun ? tables.luns.get(resource.lun) : undefined;
  if (cluster.share?.up === false) return failed('Down');
  if (resource?.state === 'Failed' || (lun && isGone(lun, tables))) return failed('Failed');
  if (isContested(cluster, tables)) return movingCondition('Under arbitration');
  if (cluster.witnessAnswerMs > 0) return atRisk('Responds slowly');
  if (votes) return fine('1 vote');
  if (resource?.state === 'Online') return fine('No vote needed');
  return resource?.state === 'OnlinePending' ? movingCondition('Coming online') : halted('No vote');
};

/**
 * Returns the witness of a cluster. A witness disk has the id of its LUN. The witness is in the foreground when it
 * fails, and while its vote is decisive.
 */
export const witnessOf = (cluster: Cluster, state: DatacenterState): WitnessPart | null => {
  const { tables } = state;
  const resource = cluster.witness && tables.resources.get(cluster.witness);
  if (!resource) return null;
  const diagnosis = clusterDiagnosisIn(state, cluster.id);
  const side = diagnosis?.sides.at(0);
  const hasWeight = countingModel(cluster) !== 'NM';
  const votes =
    cluster.component === null ? side?.hasWitness === true : resource.state === 'Online' && hasWeight;
  const condition = witnessCondition(cluster, tables, votes);
  const isShare = !resource.lun;
  const part = resource.lun
    ? picturePartOf(resource.lun, 'witness', 'Witness disk', condition)
    : picturePartOf(
        partId(cluster.id, 'share'),
        'share',
        cluster.quorumModel === 'NCM' ? 'Cloud witness' : 'File share witness',
        condition,
      );
  const decides =
    hasWeight && diagnosis !== undefined && votersAmong(cluster, side?.nodes ?? []) < diagnosis.need;
  const isTroubled = condition.state === 'failed' || condition.state === 'atRisk';
  return { ...part, isForward: isTroubled || decides || diagnosis?.split !== undefined, votes, isShare };
};
