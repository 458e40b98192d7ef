/** The witness options for a new cluster. Each implies a quorum model. */
import type { ClusterOs } from '../../../../simulation/domain/versions/cluster-os.ts';
import type { ClusterProposal } from '../../../../simulation/domain/clusters/cluster-proposal.ts';
import type { LunId } from '../../../../simulation/domain/ids.ts';
import { MODEL_NAMES, isRecommendedModel } from '../../../../simulation/domain/clusters/quorum.ts';
import { countOfNew } from '../../../../simulation/domain/clusters/votes.ts';
import type { ClusterPlan, QuorumModel } from '../../../../simulation/domain/records/failover-cluster.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { formatMB, formatQuantity } from '../../../../lib/format/format.ts';
import type { Tables } from '../../../store/datacenter-store.ts';
import type { DecisionOption } from '../../../ui/controls/decision.tsx';

export type WitnessChoice = LunId | 'new' | 'share' | 'cloud' | 'none';

export const recommendedWitness = ({ model, lun }: ClusterProposal): WitnessChoice =>
  model === 'NM' ? 'none' : (lun ?? 'new');

export type WitnessKind = 'disk' | 'share' | 'cloud' | 'none';

export const witnessKindOf = (witness: WitnessChoice): WitnessKind =>
  witness === 'share' || witness === 'cloud' || witness === 'none' ? witness : 'disk';

export const witnessDisks = ({ luns }: Tables, proposal: ClusterProposal): [WitnessChoice, string][] => [
  ...(proposal.newLunOn === null
    ? []
    : [['new', `New disk of 512 MB on ${proposal.newLunOn}`] as [WitnessChoice, string]]),
  ...proposal.luns.flatMap((id): [WitnessChoice, string][] => {
    const lun = luns.get(id);
    return lun ? [[id, `${lun.name} (${formatMB(lun.sizeMB)})`]] : [];
  }),
];

const KINDS: DecisionOption<WitnessKind>[] = [
  { value: 'disk', label: 'Witness disk', consequence: 'Needs no other server, but fails with its array.' },
  { value: 'share', label: 'File share', consequence: 'Needs a file server outside the cluster.' },
  { value: 'cloud', label: 'Cloud witness', consequence: 'Needs Azure and the Internet.' },
  { value: 'none', label: 'No witness', consequence: 'With two nodes left, losing one may stop both.' },
];

export const witnessKinds = (hasDisk: boolean, os: ClusterOs | undefined): DecisionOption<WitnessKind>[] =>
  KINDS.filter(({ value }) => (value === 'disk' ? hasDisk : value !== 'cloud' || can(os, 'cloudWitness')));

export const quorumFor = (
  witness: WitnessChoice,
  path: string,
): Pick<ClusterPlan, 'model' | 'lun' | 'share'> => {
  if (witness === 'none') return { model: 'NM', lun: null, share: null };
  if (witness === 'cloud') return { model: 'NCM', lun: null, share: null };
  if (witness === 'share') return { model: 'NFSM', lun: null, share: path };
  return { model: 'NDM', lun: witness === 'new' ? null : witness, share: null };
};

export const quorumText = (model: QuorumModel, nodes: number, os: ClusterOs | undefined): string => {
  const isDynamic = can(os, 'dynamicQuorum');
  const { total, need } = countOfNew(model, nodes, isDynamic);
  const advice = isRecommendedModel(model, nodes, isDynamic) ? 'Recommended' : 'Not recommended';
  return `${MODEL_NAMES[model]}: ${need} of ${formatQuantity(total, 'vote')} needed. ${advice} for ${formatQuantity(nodes, 'node')}.`;
};
