/** Records of past outages, which the datacenter stores separately from the virtual machines. */
import type { SimEvent, SimEventName } from '../events.ts';
import type { SimEventId, GuestClusterId, ServerId, VmId } from '../ids.ts';
import type { SimMs } from '../units.ts';
import type { ServerRole } from './hardware.ts';
import type { Outage } from './virtual-machines.ts';

/**
 * What became of an outage while it lasted, for incidents and the diagnosis. It does not affect a run, so the state hash
 * omits it.
 */
export type OutageTransitions = {
  /** When an outage that began as planned turned into a failure. */
  failedAt?: SimMs;
  /** When an administrator first stopped the virtual machine during a failure. Later failures are another incident. */
  stoppedAt?: SimMs;
};

export type PastOutage = Outage &
  OutageTransitions & {
    vm: VmId;
    to: SimMs;
    /** The events that name the cause, root cause first. They are kept as long as the outage is. */
    reasons: SimEventId[];
    /** The outage ended because the virtual machine was deleted. */
    deleted?: true;
  };

export type ExplainedOutage = Outage & {
  /** The stop of the cluster and the loss of quorum behind it, in order. `withContributors` adds earlier causes. */
  circumstances: SimEvent[];
  /** The causes that came while the virtual machine was unavailable. Only `withContributors` adds them. */
  setbacks?: SimEvent[];
  /** For an outage that began as planned and became a failure: the chain of causes of its first event. */
  origin?: SimEvent[];
};

/** An outage as lists show it, ended or in progress. */
export type ListedOutage = {
  /** Made of the machine and the start time, which together are unique. */
  id: string;
  vm: VmId;
  name: string;
  from: SimMs;
  to: SimMs | null;
  /** The duration, or the duration so far. */
  ms: SimMs;
  /** The part of the duration in which I/O was paused, if any. */
  frozenMs?: SimMs;
  planned: boolean;
  memory: 'kept' | NonNullable<Outage['memory']>;
  /** The cause as text. */
  cause: string;
};

/** The number and total duration of outages, and of the planned ones among them. */
export type Downtime = { outages: number; ms: SimMs; planned: number; plannedMs: SimMs };

/** An outage of the application of a guest cluster, or of one role of a server. */
export type OtherOutage = Outage & { of: GuestClusterId | ServerId | VmId; role?: ServerRole };

export type OutageLog = {
  /** In the order in which they ended. */
  past: PastOutage[];
  /** For each machine, the totals of the outages that were trimmed from `past`. */
  dropped: Partial<Record<VmId, Downtime>>;
  /** Outages of guest clusters, added when they end, and of servers, added when they begin. */
  others?: OtherOutage[];
  /** The virtual machines that are frozen, so that no instant has to search for them. Left out if there are none. */
  frozenVms?: VmId[];
  /** The transitions of the outages in progress. */
  turns?: Partial<Record<VmId, OutageTransitions>>;
  /** When each virtual machine that was unavailable at the start first became available. */
  firstAvailable?: Partial<Record<VmId, SimMs>>;
};

/** Events with which the cluster itself decides on a planned move. Their causes do not count as the reason for the move. */
export const DECIDES_TO_MOVE: ReadonlySet<SimEventName> = new Set([
  'groupFailingBack',
  'nodeBalanced',
  'protectedNetworkLost',
  'quarantineDrains',
]);
