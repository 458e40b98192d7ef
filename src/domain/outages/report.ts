/** The figures of a report on the whole history. */
import type { Change } from '../runs/changes.ts';
import type { Pair } from '../runs/comparison.ts';
import type { Blocker, ClusterDiagnosis } from '../diagnosis.ts';
import type { Fact } from '../facts.ts';
import type { FactId, VmId, ClusterId } from '../ids.ts';
import type { ExplainedOutage } from '../records/outages.ts';
import type { Scenario } from '../scenario.ts';
import type { SimMs } from '../units.ts';
import type { Weighed } from '../importance.ts';
import type { CopyFlaws } from '../replication/loss.ts';
import type { Chronicle, Moment } from './chronicle.ts';

export type Period = { from: SimMs; to: SimMs };

/** The names that virtual machines have today. */
export type VmNames = Partial<Record<VmId, string>>;

/** What kept a virtual machine down for a while. `cluster` is its cluster, if that was stopped. */
export type Reason = { blocker: Blocker; cluster: ClusterDiagnosis | undefined };

export type MachineDowntime = {
  vm: VmId;
  name: string;
  firstDownAt: SimMs;
  /** null: still down. */
  lastBackAt: SimMs | null;
  outages: number;
  downtimeMs: SimMs;
  plannedMs: SimMs;
  lostMemory: boolean;
  /** Its worst loss of saved work, in words; empty without one. */
  workLost: string;
  /** The cause of the longest outage comes first. */
  causes: string[];
  /** What kept it down longest, whatever the cause was. Empty if its downtime was too short to be diagnosed. */
  reason: string;
};

/**
 * One of the worst facts, about the virtual machines in `names`. `ms` is their longest outage, or the most work that one lost.
 * `cause` can follow "after", and is empty for lost work, or if its events are no longer stored. `event` began it, at `at`.
 */
export type Harm = Weighed &
  Pick<CopyFlaws, 'missingDisks'> & {
    names: string[];
    at: SimMs;
    ms: SimMs;
    cause: string;
    event: FactId;

    /** Sentences on the causes for which `cause` has no room. */
    background?: string;
    /** The machines of each of several causes that have nothing to do with each other. */
    parts?: { names: string[]; cause: string }[];
    /** How many machines were back far sooner than the others, and within what time. */
    early?: { count: number; late: string[]; ms: SimMs } | undefined;
    /** The events that `cause` tells. */
    causes: FactId[];
    /** The other events that contributed, including later ones. */
    circumstances?: FactId[];
    isOpen: boolean;
    /** It ended without an action or a repair. */
    isAutomatic: boolean;
    /** How its machines came back, if all did so on other hosts. */
    moved?: false | 'restarted' | 'running';

    /** The planned work that happened to move them, as a noun. */
    mover?: string | undefined;
    /** The later fault that happened to restart them, as a clause. */
    restarter?: string | undefined;
    /** All were down for the same time. */
    isEven?: boolean;

    /** The repair, failover or start of the cluster that ended it. `isStarted`: machines needed a manual start after it. */
    repair?: (Pick<Moment, 'at' | 'text'> & { isStarted?: boolean }) | undefined;
    /** The other faults and actions that hit its machines while they were down, with a clause for each. */
    setbacks?: {
      event: FactId;
      at: SimMs;
      text: string;
      repairedAt: SimMs | undefined;
      isOfLongest: boolean;
      /** The clause without its subject, if that is the host of the only earlier cause. */
      predicate: string | undefined;
    }[];
    /** Beside machines that are still down: how many others with the same causes are back. */
    back?: number;
    /** The longest outage of those. */
    backMs?: SimMs;
  };

/**
 * Outages of several causes that ran into each other, so that no count or time belongs to one cause alone. `events` has
 * their roots. `down`: the machines that are not back. `causes` are in order, as clauses. `before`: the single machines that were
 * down already when the first of these hit them too.
 */
export type Tangle = Pick<Harm, 'names' | 'at' | 'ms' | 'size' | 'early' | 'isAutomatic' | 'repair'> & {
  /** What had weakened the datacenter before, as a clause. Can be empty. */
  weakness: string;

  /** The first event that caused a failure. */
  failure: FactId;
  /** Some of its machines are still in planned downtime. */
  hasPlanned: boolean;
  /** The machine with the longest outage, if that was planned at first. Can be empty. */
  caught: string;
  /** How many of its machines failed more than once. */
  repeated: number;
  /** If two or three only came together: the machines that each keeps down, the most first. */
  parts: NonNullable<Harm['parts']>;
  /** One clause for all causes, if they are the same fault on different hosts, or a fault during planned work. */
  shared: string;
  events: FactId[];
  down: string[];

  /** `isEnough`: it would have taken down all of them alone. `isIdle`: they would have been the same without it. */
  causes: { event: FactId; at: SimMs; text: string; isEnough: boolean; isIdle: boolean }[];
  before: { name: string; at: SimMs; text: string }[];
};

/** `action` caused it, and is a noun. `done` can follow "an administrator". Both can be empty. */
export type PlannedDowntime = {
  event: FactId;
  names: string[];
  from: SimMs;
  ms: SimMs;
  action: string;
  done: string;
  isRepeated: boolean;
  /** A sentence on why it was more than a pause. Can be empty. */
  why: string;
  /** Its machines have failed to start again. */
  isStuck: boolean;
  /** What they would have returned without, as a clause. Can be empty. */
  weakness: string;
  /** How many of its machines cannot return. */
  stuck: number;
  /** What kept them from starting again for long. Can be empty. */
  held: string;
  /** How many others of the same action are back. */
  back: number;
};

/** Two sentences, of which the second can be empty. */
export type Remark = { title: string; detail: string };

export type Report = Pick<Scenario, 'name' | 'startsAt'> & {
  to: SimMs;
  vms: number;
  /** The worst first: what is still down, the lost work, and the three failures with the most downtime. */
  harms: Harm[];
  tangles: Tangle[];
  /** The times in which a cluster was stopped while its machines were down. `missing`: the hosts and the witness that it lacked. */
  stops: {
    cluster: ClusterId;
    name: string;
    from: SimMs;
    to: SimMs | null;
    missing: string[];
    hasLostQuorum: boolean;
    cause: string;
  }[];
  /** How many machines are down at the end, without those in the pause of a live migration. */
  down: number;
  /** How many of those are running without a link. */
  unreachable: number;
  longestOutage: { names: string[]; from: SimMs; ms: SimMs; planned: boolean; isOpen: boolean } | null;
  longestFailure: Report['longestOutage'];
  /** The planned downtime that continues, and the longest other one. */
  stopped: PlannedDowntime | null;
  planned: PlannedDowntime | null;
  /** The repair of the fault whose machines are still down. */
  repair: Pick<Moment, 'at' | 'text'> | null;
  /** What holds most of the machines that are still down. Empty if the cause says so. */
  blocker: string;
  /** Says so if a node that was cut off has kept quorum, or if the site that was left did not take over. */
  survivor: string;
  /** Why the outage of the first harm took as long as it did. The note of its event says so too. Can be empty. */
  reason: string;
  /** Why one of the longest outages took so long, if no event shows that. */
  delay: { from: SimMs; event: FactId; isPlanned: boolean; text: string } | null;
  /** What brings back the machines that are still down, and when, and what else is left to do. Can be empty. */
  outlook: string;
  /** What can wait until then. Can be empty. */
  followUps: string;

  /** They stay down although nothing has to be repaired, so there is no lack of hardware. */
  needsOnlyStarts: boolean;
  /** Before the outage of the headline ended, hosts were worked on, or faults came at different times. */
  wasWeakened: boolean;

  /** The faults that are over, as clauses. `ms`: until the repair, if one was needed. `isMinor`: it hit only a guest or a small part. */
  pastFaults: {
    event: FactId;
    at: SimMs;
    text: string;
    ms: SimMs | null;
    isSite: boolean;
    isMinor: boolean;
    isOffline: boolean;
    isReplaced: boolean;
  }[];

  /** Power is back after a cut, and the machines need nothing else. */
  isStartingUp: boolean;
  /** The hosts that are booting after a fault. */
  starting: string[];
  /** The hosts that an administrator has taken out of service, as clauses. */
  absent: string[];
  /** The last failure of a backup, an update, an evacuation or a site failover, or an update that is still running. */
  failedJob: string;
  /** When that failure was. */
  failedJobAt: SimMs | undefined;
  /** The services that were degraded for longest, unless they were so only beside an outage that the head tells. */
  degraded: { isSum: boolean; names: string[]; ms: SimMs; isOpen: boolean; cause: string } | null;

  degradedNow: string[];
  /** The times in which a service was unavailable, the longest first. `cause` is empty unless a physical server or a guest cluster has failed. */
  services: {
    name: string;
    from: SimMs;
    ms: SimMs;
    isOpen: boolean;
    /** At its end, its machines were back and it was reconnecting. */
    reconnects: boolean;
    isUnpriced: boolean;
    /** Its physical server still has a fault. */
    needsRepair: boolean;
    cause: string;
  }[];
  /** How many machines were down that belong to no service, so their downtime has no price. */
  withoutService: number;
  /** The machines whose I/O is paused at the end, with the reason and what will happen. */
  frozen: string[];
  whyFrozen: string;
  /** The services that are not down, but wait for those machines. */
  frozenServices: string[];
  /** The fault that had already frozen machines when that of the headline came. */
  frozenBefore: { ms: SimMs | null; cause: string } | null;
  /** The worst pause of I/O that ended without an outage. */
  freeze: { count: number; at: SimMs; ms: SimMs; cause: string } | null;
  chronicle: Chronicle;
  /** All events, in order. */
  moments: Moment[];
  /** The longest downtime first. */
  machines: MachineDowntime[];
  /** The worst first. */
  unprotected: Remark[];
  /** For the head, as a clause: the worst danger. `isGrave`: the last copy of data is in use, two clusters can write them, a cluster is about to stop, or that of the replicas has. */
  risk: { result: string; why?: string; isGrave?: true; isOfPool?: true } | null;
  /** What the loss of one more node would do, and why, as clauses. `why` can be empty. */
  nextLoss: { result: string; why: string } | null;
  /** The worst first. `text` tells how one began, and `state` how it stands.  */
  openFaults: {
    state: string;
    text: string;
    event: FactId;
    at: SimMs;
    isSite: boolean;
    /** It is in a host that has no power. */
    isDormant: boolean;
    /** Its host or array keeps working. */
    isMinor: boolean;
    /** The name of its host, for a loss of power. */
    powerless: string | null;
    /** It is a reason of `nextLoss`. */
    isOfNextLoss: boolean;
  }[];
  /** The outages of the headline with their events and reasons, from which the changes to try are chosen. */
  longest: { vm: VmId; outage: ExplainedOutage; causes: Fact[]; recovery: Fact[]; reasons: Reason[] }[];
  /** False if the history led to another result than it did when it was written. */
  isFaithful: boolean;
};

/** A change, and its result (right) beside that of the history: machines that stay down or restart, or else the longest or the total downtime. */
export type Advice = Remark &
  Pair<number> & {
    kind: Change['kind'] | 'failback';
    measure: 'stayDown' | 'restarts' | 'longest' | 'total';
    /** The longest outage of the machines that the change brings back. */
    backAfterMs?: SimMs;
    /** The longest outage, if that is what is compared. `isOpen`: it lasts beyond the history. */
    outage?: { from: SimMs; isOpen: boolean };
  };

/** Why no link can open a history. In a link that is not repeatable, the actions would lead to another state. */
export type NoLink = { because: 'too-large' | 'not-repeatable' };
