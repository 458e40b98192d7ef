/** Quorum arithmetic for a given number of voters. `votes.ts` determines the voters in a cluster of hosts. */
import type { ClusterOs } from '../versions/cluster-os.ts';
import type { QuorumModel } from '../records/failover-cluster.ts';
import { can } from '../versions/versions.ts';

export const QUORUM_MODELS = ['NM', 'NDM', 'NFSM', 'DO', 'NCM'] as const satisfies readonly QuorumModel[];

export const modelsOf = (os: ClusterOs): QuorumModel[] =>
  QUORUM_MODELS.filter((model) => model !== 'NCM' || can(os, 'cloudWitness'));

export type WitnessKind = 'disk' | 'share' | 'cloud';

const KINDS = { NM: null, NDM: 'disk', NFSM: 'share', DO: 'disk', NCM: 'cloud' } as const;

export const WITNESS_NAMES: Record<WitnessKind, string> = {
  disk: 'witness disk',
  share: 'file share witness',
  cloud: 'cloud witness',
};

/** The storage account of a cloud witness, stored in place of a file share's path. */
export const CLOUD_ACCOUNT = 'Azure';

/** The type of witness that a model needs, or null if only nodes vote. */
export const witnessKind = (model: QuorumModel): WitnessKind | null => KINDS[model];

/** A file share witness and a cloud witness are held by a lock, and have no copy of the cluster database. */
export const isLockedWitness = (model: QuorumModel): boolean => model === 'NFSM' || model === 'NCM';

export const witnessName = (model: QuorumModel): string => WITNESS_NAMES[witnessKind(model) ?? 'disk'];

/** Names of the quorum models in Failover Cluster Manager. */
export const MODEL_NAMES: Record<QuorumModel, string> = {
  NM: 'Node Majority',
  NDM: 'Node and Disk Majority',
  NFSM: 'Node and File Share Majority',
  DO: 'No Majority: Disk Only',
  NCM: 'Node and Cloud Majority',
};

/** Every configured node has a vote, even while it is down, and so has the witness. With Disk Only, only the disk votes. */
export const totalVotes = (model: QuorumModel, configuredNodes: number): number =>
  model === 'DO' ? 1 : configuredNodes + (model === 'NM' ? 0 : 1);

/** More than half of all configured votes. */
export const votesNeeded = (total: number): number => Math.floor(total / 2) + 1;

/**
 * Whether a model is recommended. With fixed votes: a witness for an even number of nodes, none for an odd one. With dynamic
 * quorum: always a witness, which two to four nodes depend on.
 */
export const isRecommendedModel = (model: QuorumModel, nodes: number, isDynamic: boolean): boolean => {
  if (model === 'DO') return false;
  if (isDynamic) return model !== 'NM' || nodes === 1 || nodes >= 5;
  return (model === 'NM') === (nodes % 2 === 1);
};

export type QuorumCount = { votes: number; total: number; need: number; witnessVotes: boolean };

/** Counts the votes that a membership has. A witness votes only while its resource is Online (rule R-45). */
export const countVotes = (
  model: QuorumModel,
  configuredNodes: number,
  members: number,
  witnessOnline: boolean,
): QuorumCount => {
  const total = totalVotes(model, configuredNodes);
  const witnessVotes = model !== 'NM' && witnessOnline;
  const votes = (model === 'DO' ? 0 : members) + (witnessVotes ? 1 : 0);
  return { votes, total, need: votesNeeded(total), witnessVotes };
};

/** How many more votes (with Disk Only: nodes) the cluster can lose at once and still keep quorum. */
export const spareVotesOf = (model: QuorumModel, count: QuorumCount, members: number): number => {
  if (model === 'DO') return count.witnessVotes ? Math.max(0, members - 1) : 0;
  return Math.max(0, count.votes - count.need);
};

/** The witness as a membership sees it. */
export type WitnessView = {
  /** The witness keeps its vote when its owner is lost, but not when it fails. Without a witness: `failed` (rule R-45). */
  state: 'online' | 'claiming' | 'failed';
  /** A node of this membership owns the witness and can still reach it. */
  defended: boolean;
  /** At least one node of this membership can reach the witness. */
  reachable: boolean;
};

export type QuorumVerdict = 'kept' | 'lost' | 'defended' | 'challenge';

/**
 * Decides quorum at the end of a regroup. With enough node votes, quorum is kept at once. If one vote is
 * missing, the witness decides: a member that owns it defends it, otherwise the members must arbitrate for it
 * (`challenge`). With Disk Only, the witness always decides.
 */
export const quorumVerdictOf = (
  model: QuorumModel,
  configuredNodes: number,
  members: number,
  witness: WitnessView,
): QuorumVerdict => {
  const { votes, need } = countVotes(model, configuredNodes, members, false);
  if (votes >= need) return 'kept';
  if (model === 'NM' || members === 0 || votes + 1 < need || witness.state === 'failed') return 'lost';
  if (witness.state === 'online' && witness.defended) return 'defended';
  return witness.reachable ? 'challenge' : 'lost';
};
