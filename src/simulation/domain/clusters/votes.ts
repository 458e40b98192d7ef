/** Counts the votes of a cluster of hosts or of guests, whether they are fixed as in 2008 or dynamic (R-1320). */
import type { HostId, NodeId, SiteId } from '../ids.ts';
import { countVotes, type QuorumCount, type WitnessView } from './quorum.ts';
import { listed } from '../text/listed.ts';
import type { QuorumModel } from '../records/failover-cluster.ts';
import type { SimMs } from '../units.ts';
import type { Capability } from '../versions/versions.ts';

/** `N` and `S` are how nodes and sites are named: by ids in records and actions, by names in a file. */
type VoteSettings<N, S> = {
  /** DynamicQuorum. */
  dynamicQuorum: boolean;
  /** Nodes whose NodeWeight is 0. */
  nodesWithoutVote: N[];
  /** LowerQuorumPriorityNodeID. */
  lowerPriorityNode: N | null;
  /** PreferredSite. */
  preferredSite: S | null;
};

/** The settings in an action. Omitted ones stay unchanged. */
export type VotesInput = Partial<VoteSettings<HostId, SiteId>>;

/** The settings in a file. Omitted ones have their defaults. */
export type NamedVotes = Partial<VoteSettings<string, string>>;

type VoteSetting = keyof VoteSettings<never, never>;

export const VOTE_SETTINGS: Record<VoteSetting, { needs: Capability; name: string }> = {
  dynamicQuorum: { needs: 'dynamicQuorum', name: 'dynamic quorum' },
  nodesWithoutVote: { needs: 'nodeWeights', name: 'node weight' },
  lowerPriorityNode: { needs: 'tieBreaker', name: 'tie breaker' },
  preferredSite: { needs: 'siteAwareness', name: 'preferred site' },
};

export const VOTE_SETTING_KEYS = Object.keys(VOTE_SETTINGS) as VoteSetting[];

/** The nodes whose DynamicWeight is 1, in the order of their numbers, and WitnessDynamicWeight. */
export type DynamicWeights<N = NodeId> = { voters: N[]; witnessVotes: boolean };

type ReadWeights<N> = { readonly voters: readonly N[]; readonly witnessVotes: boolean };

export type ClusterVotes = VoteSettings<NodeId, SiteId> &
  DynamicWeights & {
    /** When a recalculation that waits for all members to respond is next tried. */
    lookAt: SimMs | null;
    /** When nodes without a current vote last failed to form the cluster. */
    refusedAt: SimMs | null;
  };

/** Without `votes`, every node and the witness have one. */
type Weighted<N> = {
  readonly quorumModel: QuorumModel;
  readonly nodes: readonly N[];
  readonly votes?: ReadWeights<N> | undefined;
};

type Voting = Weighted<NodeId> & {
  readonly votes?: { readonly dynamicQuorum: boolean; readonly nodesWithoutVote: readonly NodeId[] };
};

/** Disk Only is never dynamic. */
export const isDynamic = ({ quorumModel, votes }: Voting): boolean =>
  quorumModel !== 'DO' && votes?.dynamicQuorum === true;

export const hasAssignedVote = ({ votes }: Voting, node: NodeId): boolean =>
  votes?.nodesWithoutVote.includes(node) !== true;

export const votersOf = <N>({ nodes, votes }: Weighted<N>): readonly N[] => votes?.voters ?? nodes;

/** The model by which votes are counted now: a witness without a current vote counts like none. */
export const countingModel = ({ quorumModel, votes }: Weighted<unknown>): QuorumModel =>
  votes?.witnessVotes === false ? 'NM' : quorumModel;

export const votersAmong = <N>({ votes }: Weighted<N>, nodes: readonly N[]): number =>
  votes === undefined ? nodes.length : nodes.filter((node) => votes.voters.includes(node)).length;

/** Counts the votes of some nodes, with or without the witness. */
export const countAmong = <N>(cluster: Weighted<N>, nodes: readonly N[], hasWitness: boolean): QuorumCount =>
  countVotes(countingModel(cluster), votersOf(cluster).length, votersAmong(cluster, nodes), hasWitness);

/**
 * Dynamic quorum keeps the total odd. With an even number of nodes, the witness votes; if there is none, one node loses
 * its vote.
 */
const oddVotes = (nodes: number, hasWitness: boolean): { voters: number; witnessVotes: boolean } => {
  const isEven = nodes % 2 === 0;
  return { voters: isEven && !hasWitness ? nodes - 1 : nodes, witnessVotes: isEven && hasWitness };
};

/**
 * Returns the votes that dynamic quorum gives these members (R-1320). `nodes` are those with an assigned vote. For a
 * cluster without a witness, pass `failed`. `losesTie` picks the member that gives up its vote to keep the total odd.
 */
export const dynamicWeights = <N>(
  cluster: Weighted<N>,
  members: readonly N[],
  witness: WitnessView['state'],
  losesTie: (up: readonly N[]) => N,
): DynamicWeights<N> => {
  const { nodes } = cluster;
  const up = nodes.filter((node) => members.includes(node));
  const gone = nodes.filter((node) => votersOf(cluster).includes(node) && !members.includes(node));
  // No member has an assigned vote, so the votes stay with the nodes that had them.
  if (up.length === 0)
    return { voters: gone.length > 0 ? gone : [...nodes], witnessVotes: countingModel(cluster) !== 'NM' };
  if (up.length === 1 && witness === 'online' && gone.length > 0)
    return { voters: nodes.filter((node) => node === up[0] || node === gone[0]), witnessVotes: true };
  const { voters, witnessVotes } = oddVotes(up.length, witness !== 'failed');
  const loser = voters < up.length ? losesTie(up) : null;
  return { voters: up.filter((node) => node !== loser), witnessVotes };
};

export const hasWeights = <N>(cluster: Weighted<N>, { voters, witnessVotes }: ReadWeights<N>): boolean =>
  witnessVotes === (cluster.votes?.witnessVotes ?? cluster.quorumModel !== 'NM') &&
  voters.join() === votersOf(cluster).join();

/** More voters than this are counted instead of named. */
const MAX_NAMED_VOTERS = 3;

/** Names who has a vote, and which of the `members` with an assigned vote has none. */
export const holdersText = <N>(
  { voters, witnessVotes }: ReadWeights<N>,
  members: readonly N[],
  nameOf: (node: N) => string,
): string => {
  const nodes = voters.length > MAX_NAMED_VOTERS ? [`${voters.length} nodes`] : voters.map(nameOf);
  const without = members.filter((node) => !voters.includes(node)).map(nameOf);
  const holders = listed(witnessVotes ? [...nodes, 'the witness'] : nodes);
  return without.length === 0 ? holders : `${holders}; ${listed(without)} has no vote, to keep the total odd`;
};

/** The votes of a new cluster, with all of its nodes up and its witness online. */
export const countOfNew = (model: QuorumModel, nodes: number, hasDynamicQuorum: boolean): QuorumCount => {
  if (model === 'DO' || !hasDynamicQuorum) return countVotes(model, nodes, nodes, true);
  const { voters, witnessVotes } = oddVotes(nodes, model !== 'NM');
  return countVotes(witnessVotes ? model : 'NM', voters, voters, witnessVotes);
};
