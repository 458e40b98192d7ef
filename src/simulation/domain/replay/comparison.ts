/** The results of running two histories side by side. */
import type { Change } from './changes.ts';
import type { VmId } from '../ids.ts';
import type { IncidentPart } from '../services/business-impact.ts';
import type { SimSpan } from '../services/intervals.ts';
import type { SimMs } from '../units.ts';
import type { ClusterOs } from '../versions/cluster-os.ts';
import type { ShownPractice } from '../validation/best-practices.ts';
import type { VmStatus } from '../machines/vm-status.ts';

export type Pair<T> = { left: T; right: T };
export const SIDES = ['left', 'right'] as const;

/** The state of a virtual machine at the end of a run. */
export type VmOutcome = {
  host: string | null;
  status: VmStatus | 'Does not exist';
  isAvailable: boolean;
  /** The machine is running, but its I/O is paused. */
  isFrozen?: true;
  /** Not shown if the machine is still down, because it then depends on the length of the run. */
  downtimeMs: SimMs;
  isStillDown?: true;
  memoryMB: number;
  /** The number of outages in which the guest lost what was in memory. */
  memoryLosses: number;
  /** How many times slower than at rest the machine responds, if that is too slow for its users. */
  slowdown?: number;
};

export type Difference = Pair<VmOutcome> & { name: string };

/** The application of a guest cluster, which its users see in place of the virtual machines in `members`. */
export type ApplicationDifference = Pair<MeasuredDowntime> & { name: string; members: string[] };

/** An action that was accepted in the history, and refused when it was repeated. */
export type RefusedAction = { at: SimMs; action: string; reason: string };

export type TimedPart = SimSpan & Pick<IncidentPart, 'label' | 'kind'>;

/** The time that the verdict compares. With `isOpen` it depends on the length of the run, and is not shown. */
export type ComparedBar = { ms: SimMs; isOpen: boolean; parts: TimedPart[] };

/** `brief` is the sentence in a few words. `mixed`: time and money point in opposite directions. */
export type Verdict = { outcome: 'better' | 'worse' | 'mixed' | 'same'; sentence: string; brief: string };

export type SideResult = {
  bar: ComparedBar;
  /** In whole units; null on both sides if there are no prices, or if it is not final. */
  cost: number | null;
  /** The end of this side's history. Afterward, only timed actions of the datacenter file start. */
  endsAt: SimMs;
  downtimeMs: SimMs;
  /** The part of `downtimeMs` that belongs to virtual machines that are not down at the end. */
  endedMs: SimMs;
  /** Virtual machines whose outage has not ended. */
  stillDown: number;
  refused: RefusedAction[];
};

export type Comparison = Pair<SideResult> & {
  from: SimMs;
  until: SimMs;
  vms: number;
  /** The bars show how long people wait, or else the longest downtime of a machine or an application. */
  measure: 'wait' | 'downtime';
  currency: string;
  verdict: Verdict;
  /** An instant at which the two pictures differ most. */
  widestGapAt: SimMs;
  /** Machines that are still down on one side only come first, then those with the largest difference in downtime. */
  differences: Difference[];
  applications: ApplicationDifference[];
  /** The start of the first outage that is not the same on both sides. */
  differsFrom: SimMs | null;
  /** False if replaying a history gave a different result from the recorded one. */
  isFaithful: boolean;
};

/** A change that Compare offers, with what it would have done. */
export type OfferedChange = { change: Change; verdict: Verdict };

export type NotApplicable = { reason: string };

/**
 * The outage of one machine that "Why?" examines, with the time of its root cause. Without `id`, `vm` is the name that
 * the machine had then.
 */
export type ExaminedOutage = { vm: string; id?: VmId; causedAt: SimMs; from: SimMs; to: SimMs | null };

/** With `isStillDown`, `downtimeMs` depends on the length of the run, and is not shown. */
export type MeasuredDowntime = { downtimeMs: SimMs; isStillDown: boolean };

/** The downtime of one virtual machine in one period, without a change (left) and with it (right). */
export type Saving = Pair<MeasuredDowntime> & {
  from: SimMs;
  until: SimMs;
  refused: number;
  /** The outage had not ended, so both runs continued without new actions. Downtime that has not occurred is no saving. */
  isContinued: boolean;
  /** With the change, the machine is down when its next recorded outage begins, so downtime is counted only until then. */
  isCut: boolean;
};

export type Proof = { change: Change } & (Saving | NotApplicable);

/**
 * What Compare shows when it opens. With `practice`, it plays the experiment of that best practice instead of the open
 * datacenter.
 */
export type CompareRequest = {
  branch?: string;
  change?: Change;
  /** By default, the instant at which the sides differ most. */
  from?: SimMs;
  until?: SimMs;
  practice?: ShownPractice;
};

/** A saved datacenter, as the API returns it. Its state is needed only if the actions may lead to another. */
export type SavedHistory = {
  datacenter: unknown;
  actions: readonly unknown[];
  at: SimMs;
  shown: string;
  state?: { version: number } | null;
};

/** The same failure in two small datacenters: the left one follows a best practice, and the right one breaks it. */
export type Experiment = {
  /** The failure, in whole sentences. */
  failure: string;
  /** The version of both sides, which need not be that of the open datacenter. */
  os: ClusterOs;
  names: Pair<string>;
  /** Datacenter files, with the failure as timed actions. */
  files: Pair<object>;
  until: SimMs;
};
