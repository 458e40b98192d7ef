/** Collects what the causes, the progress and the quorum sentence of the current outage are calculated from. */
import type { SimEvent, SimEventName } from '../../../simulation/domain/events.ts';
import type { ClusterId, NodeId, VmId } from '../../../simulation/domain/ids.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';
import { numberOf } from '../../store/memo/incremental.ts';
import { LOSSES } from '../headline/trigger.ts';
import { machineOutagesIn, type MachineOutage } from './machine-outages.ts';

type AffectedVms = {
  /** The virtual machines that went down. */
  hit: VmId[];
  /** Those among them that are still unavailable. */
  open: VmId[];
};

export type OutageContext = AffectedVms & {
  state: DatacenterState;
  /** The outages of the failure. There are none if a host was lost, but no virtual machine has gone down. */
  outages: readonly MachineOutage[];
  since: SimMs;
  /** When the last virtual machine came back. It is the current time while one is down, and `since` without an outage. */
  end: SimMs;
  /** The latest loss of a host since the outage began. */
  loss: SimEvent | undefined;
  /** The node of that host, as long as its cluster has not removed it. */
  undecidedNode: NodeId | null;
  /** The event with which a cluster kept or lost quorum. */
  decision: SimEvent | undefined;
  /** Whether a cluster stopped during the outage and has started again. */
  wasStopped: boolean;
};

/** Returns the last failure, unless it ended long ago or before a loss that has taken nothing down yet. */
const recentFailure = (state: DatacenterState, loss: SimEvent | undefined, newsMs: number) => {
  const outages = machineOutagesIn(state).failure;
  // Leave out machines that were stopped on purpose after they failed.
  const left = new Set(outages.flatMap(({ vm, isLeft }) => (isLeft ? vm : [])));
  const vmsOf = (some: readonly MachineOutage[]) =>
    [...new Set(some.map(({ vm }) => vm))]
      .filter((vm) => !left.has(vm))
      .sort((a, b) => numberOf(a) - numberOf(b));
  const open = vmsOf(outages.filter(({ to }) => to === null));
  const end = open.length > 0 ? state.at : outages.reduce((last, { to }) => Math.max(last, to ?? last), -1);
  return end < Math.max(0, loss?.at ?? state.at - newsMs)
    ? null
    : { outages, hit: vmsOf(outages), open, end };
};

const latestLoss = ({ events, at }: DatacenterState, newsMs: number): SimEvent | undefined => {
  const loss = events.findLast(({ kind }) => LOSSES.has(kind));
  return loss && at - loss.at < newsMs ? loss : undefined;
};

const DECISIONS: ReadonlySet<SimEventName> = new Set(['quorumKept', 'quorumLost', 'clusterDown']);

/**
 * Returns the last event since an instant that kept quorum, or the loss of quorum if the cluster went down. The two sides of
 * a split cluster each emit an event, and the side that continues is the one to report.
 */
const decisionOf = (events: readonly SimEvent[], since: SimMs): SimEvent | undefined => {
  const later = events.filter(({ at, kind }) => at >= since && DECISIONS.has(kind));
  const down = later.findLastIndex(({ kind }) => kind === 'clusterDown');
  return down < 0
    ? later.findLast(({ kind }) => kind === 'quorumKept')
    : later.slice(0, down).findLast(({ kind }) => kind === 'quorumLost');
};

/** Returns whether a cluster has started again since an instant. Forcing quorum beside a running cluster is no restart. */
const hasStartedAgain = (events: readonly SimEvent[], since: SimMs): boolean => {
  const later = events.filter(({ at }) => at >= since);
  const has = (wanted: SimEventName) => later.some(({ kind }) => kind === wanted);
  return has('clusterFormed') || (has('clusterForced') && has('clusterDown'));
};

/** Returns whether a lost node still counts as a member, or the regroup that removes it is running. */
const isUndecided = (id: NodeId, { nodes, components }: Tables): boolean =>
  nodes.get(id)?.phase.kind !== 'active' &&
  [...components.values()].some(({ members, lost }) => members.includes(id) || lost.includes(id));

const undecidedNodeOf = (loss: SimEvent | undefined, tables: Tables): NodeId | null => {
  const node = loss?.ids.host && tables.hosts.get(loss.ids.host)?.node;
  return node && isUndecided(node, tables) ? node : null;
};

/** Returns null if no failure is under way, and none ended and no host was lost within the last `newsMs`. */
export const outageContextOf = (state: DatacenterState, newsMs: number): OutageContext | null => {
  const latest = latestLoss(state, newsMs);
  const failure = recentFailure(state, latest, newsMs);
  const since = failure?.outages[0].from ?? latest?.at;
  if (since === undefined) return null;
  const loss = latest && latest.at >= since ? latest : undefined;
  return {
    ...(failure ?? { outages: [], hit: [], open: [], end: since }),
    state,
    since,
    loss,
    undecidedNode: undecidedNodeOf(loss, state.tables),
    decision: decisionOf(state.events, since),
    wasStopped: hasStartedAgain(state.events, since),
  };
};

/** Returns whether a virtual machine of the outage last ran in a cluster. An outage without any concerns every cluster. */
export const concernsCluster = (
  { hit, state: { tables } }: OutageContext,
  cluster: ClusterId | null | undefined,
): boolean =>
  hit.length === 0 ||
  hit.some((vm) => tables.hosts.get(tables.vms.get(vm)?.lastHost ?? 'host:0')?.cluster === cluster);
