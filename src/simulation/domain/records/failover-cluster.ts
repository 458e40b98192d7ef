/** Records of failover clusters, their nodes and their memberships. */
import type { ClusterOs } from '../versions/cluster-os.ts';
import type {
  CauseId,
  ClusterId,
  ComponentId,
  SimEventId,
  GroupId,
  HostId,
  JobId,
  LunId,
  NetworkId,
  NodeId,
  ResourceId,
} from '../ids.ts';
import type { ClusterResiliency, Quarantine } from '../clusters/resiliency.ts';
import type { SimMs } from '../units.ts';
import type { ProAutomation } from '../load/pro.ts';
import type { RoleChecks } from '../roles/records.ts';
import type { ClusterRoles } from '../roles/settings.ts';
import type { UpdateRun } from '../hosts/updates.ts';
import type { ClusterVotes } from '../clusters/votes.ts';
import type { Timer } from './timer.ts';
import type { ReplicaServer } from '../replica/replica.ts';

/** NM Node Majority, NDM Node and Disk Majority, NFSM Node and File Share Majority, DO No Majority: Disk Only, NCM with a cloud witness. */
export type QuorumModel = 'NM' | 'NDM' | 'NFSM' | 'DO' | 'NCM';

/**
 * The witness of NFSM: a share on a file server outside the cluster, locked by one node at a time. With NCM, the
 * storage account.
 */
export type FileShare = { name: string; up: boolean; lockedBy: HostId | null };

/**
 * The witness has lost its vote. The cluster restarts it, tries it on the other nodes, and then retries once an hour
 * (F-14).
 */
export type WitnessFailure = {
  /** When the witness first left Online. */
  since: SimMs;
  /** The nodes on which the witness failed to start. */
  tried: NodeId[];
  /** The next retry, after the witness has failed on all nodes. */
  retryAt: SimMs | null;
  /** With Disk Only: when the cluster stops for lack of the witness. */
  stopsAt: SimMs | null;
};

/**
 * A problem of a cluster network. With a `node`, its interface has no link, or has one but reaches no other node.
 * Without a `node`, some pairs cannot reach each other on the network, or no node has a link.
 */
export type NetworkProblem = {
  network: NetworkId;
  node: NodeId | null;
  state: 'failed' | 'unreachable' | 'partitioned' | 'down';
  since: SimMs;
  /** Missed heartbeats have reached the threshold, and the event is logged. */
  reported: boolean;
};

export type Cluster = {
  id: ClusterId;
  name: string;
  /** The version of its functional level, which decides its features and limits. A node can run the next version. */
  os: ClusterOs;
  /** When the first node with the next version joined; left out unless the cluster is in mixed mode. */
  mixedSince?: SimMs | undefined;
  /** The version of its storage pool, while that is behind the functional level. */
  poolOs?: ClusterOs | undefined;
  quorumModel: QuorumModel;
  /** Every configured node, in node-number order. */
  nodes: NodeId[];
  /** Left out before 2012 R2, where every configured node has a vote, even while it is down. */
  votes?: ClusterVotes;
  groups: GroupId[];
  coreGroup: GroupId;
  /** The witness: a disk with NDM and DO, a file share with NFSM. */
  witness: ResourceId | null;
  share: FileShare | null;
  /** How long the witness takes to answer an arbitration; 0: the normal time. */
  witnessAnswerMs: SimMs;
  witnessFailure: WitnessFailure | null;
  /** The number of the last update that is approved in WSUS for its nodes. */
  approvedLevel: number;
  updateRun: UpdateRun | null;
  /** The settings that differ from the defaults of the cluster's version. */
  roleSettings?: Partial<ClusterRoles>;
  roleChecks?: RoleChecks;
  proAutomation: ProAutomation;
  /** The next sample for automatic PRO tips is queued. */
  proIsWatching: boolean;
  /** Volumes that all of its nodes have mounted. */
  volumes: LunId[];
  networks: NetworkId[];
  networkTroubles: NetworkProblem[];
  heartbeat: { delayMs: number; threshold: number };
  /** The heartbeat settings for routes between two subnets. */
  crossSubnet: { delayMs: number; threshold: number };
  /** Between sites; only from 2016. */
  crossSite?: { delayMs: number; threshold: number };
  /** Has no effect on the simulation; only from 2012 R2. */
  routeHistoryLength?: number;
  /**
   * After a node loss, a group without preferred owners goes to a random node, or in later versions by free memory.
   * False: it follows the node list.
   */
  randomizeOwners: boolean;
  /** The settings that differ from the defaults. */
  resiliency?: Partial<ClusterResiliency> | undefined;
  /** The cluster reserve of VMM: how many nodes may fail. Only placement and the console use it. */
  reserveNodes: number;
  /** The membership that has quorum; null while the cluster is down. */
  component: ComponentId | null;
  /**
   * The membership that was started with forced quorum and still lacks the votes. Quorum is not evaluated for it
   * (R-60).
   */
  forced: ComponentId | null;
  /** The version of the cluster database, and of the copy on the witness disk or the tag on the witness share. */
  dbEpoch: number;
  witnessEpoch: number;
  downSince: SimMs | null;
  downBecause: SimEventId;
  /**
   * Nodes are waiting for the witness's vote to form the cluster. `nodes`: the node that began, and those that joined
   * it.
   */
  formWait: { since: SimMs; until: SimMs; nodes: NodeId[] } | null;
  /** Grows with every change of the cluster's configuration or membership. */
  epoch: number;
  timer: Timer;
  replicaBroker?: GroupId | undefined;
  replicaServer?: ReplicaServer | undefined;
};

/** A cluster that does not exist yet. With a model that needs a witness disk, a `lun` of null stands for a new LUN. */
export type ClusterPlan = {
  name: string;
  nodes: readonly HostId[];
  model: QuorumModel;
  lun: LunId | null;
  share: string | null;
};

export type ClusterCreation = ClusterPlan & { job: JobId };

export type NodePhase =
  | { kind: 'stopped'; since: SimMs; because: SimEventId; restartAt: SimMs | null }
  | { kind: 'joining'; since: SimMs; contactAt: SimMs | null; until: SimMs | null }
  /** `forced`: the node forms the cluster alone, regardless of other nodes. */
  | { kind: 'forming'; since: SimMs; until: SimMs; forced?: true }
  | { kind: 'active'; since: SimMs; component: ComponentId };

export type Node = {
  id: NodeId;
  /** 1..n in join order; ties everywhere are broken by it (rule R-03). */
  number: number;
  name: string;
  host: HostId;
  cluster: ClusterId;
  phase: NodePhase;
  /** The version of the cluster's database that this node has. */
  dbEpoch: number;
  /** Set by Pause, cleared by Resume; survives a reboot. */
  paused: boolean;
  /** When the node was paused; null if it is not paused, or if an older version stored it without the time. */
  pausedSince: SimMs | null;
  /** When the node is stopped because its cluster service hangs; null while the service responds. */
  hungUntil: SimMs | null;
  /** The node was lost, and the cluster waits for it until the resiliency period of its last group ends. */
  isolation?: { until: SimMs; because: SimEventId } | null | undefined;
  quarantine?: Quarantine | null | undefined;
  /** The times of recent losses of the node, which count toward a quarantine. */
  lostAt?: SimMs[] | undefined;
  /** The node is leaving the cluster: its groups move away first, and none may arrive (rule R-89). */
  leaving: { since: SimMs; because: SimEventId; evicted?: true } | null;
  timer: Timer;
};

/** What Failover Cluster Manager shows for a node. */
export type NodeState = 'Up' | 'Down' | 'Paused' | 'Joining' | 'Isolated' | 'Quarantined';

/**
 * Returns the state of a node as the membership with quorum (`members`) sees it (rule R-35). A node remains a member
 * until a regroup removes it, even if it has failed.
 */
export const nodeState = (
  {
    id,
    phase,
    paused,
    isolation,
    quarantine,
  }: Pick<Node, 'id' | 'phase' | 'paused' | 'isolation' | 'quarantine'>,
  members: readonly NodeId[],
): NodeState => {
  if (quarantine) return 'Quarantined';
  if (members.includes(id)) return paused ? 'Paused' : 'Up';
  if (isolation) return 'Isolated';
  return phase.kind === 'joining' || phase.kind === 'forming' ? 'Joining' : 'Down';
};

/**
 * Returns when the displayed state began, or null if no record has that time, as while the members still count a node
 * that is down, or have removed one whose cluster service is running.
 */
export const nodeStateSince = (
  { phase, pausedSince }: Pick<Node, 'phase' | 'pausedSince'>,
  state: NodeState,
): SimMs | null => {
  if (state === 'Paused') return pausedSince;
  if (state === 'Isolated' || state === 'Quarantined') return null;
  if (state === 'Up') return phase.kind === 'active' ? phase.since : null;
  return phase.kind === 'active' ? null : phase.since;
};

export type RegroupStage = 'opening' | 'closing' | 'pruning' | 'cleanup1' | 'cleanup2';

/** A peer that stopped answering some members: its first lost heartbeat and the instant the threshold is reached. */
export type Silence = {
  node: NodeId;
  /** The members that miss its heartbeats. */
  by: NodeId[];
  firstLostAt: SimMs;
  downAt: SimMs;
  /** The heartbeat settings of the deciding route, which is the last to count as lost. */
  delayMs: number;
  threshold: number;
  /** The event for the first lost heartbeat has been emitted. */
  told: boolean;
  /** The threshold was reached; a regroup deals with it. */
  down: boolean;
  cause: CauseId;
};

export type ComponentPhase =
  | { kind: 'stable' }
  | { kind: 'regrouping'; stage: RegroupStage; since: SimMs; until: SimMs }
  | { kind: 'arbitrating'; since: SimMs; until: SimMs };

/** One connected membership with its own view of the cluster. */
export type Component = {
  id: ComponentId;
  cluster: ClusterId;
  members: NodeId[];
  silences: Silence[];
  /** The nodes that the current regroup has removed. Their groups wait for the quorum decision. */
  lost: NodeId[];
  phase: ComponentPhase;
  epoch: number;
  timer: Timer;
};
