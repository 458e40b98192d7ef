/** The figures of a report on a period of the history. */
import type { Change } from '../runs/changes.ts';
import type { Measured, Pair } from '../runs/comparison.ts';
import type { Staying } from '../runs/staying.ts';
import type { Blocker, ClusterDiagnosis } from '../diagnosis.ts';
import type { Fact } from '../facts.ts';
import type { VmId } from '../ids.ts';
import type { PeriodCost } from '../money/period-cost.ts';
import type { ExplainedOutage } from '../records/outages.ts';
import type { Scenario } from '../scenario.ts';
import type { ServiceOutage } from '../services/status.ts';
import type { SimMs } from '../units.ts';
import type { ListedIncident } from './incidents.ts';

export type Period = { from: SimMs; to: SimMs };

/** The names that virtual machines have today. */
export type VmNames = Partial<Record<VmId, string>>;

export type Moment = { at: SimMs; text: string };

/** What kept a virtual machine down for a while. `cluster` is its cluster, if that was stopped. */
export type Reason = { blocker: Blocker; cluster: ClusterDiagnosis | undefined };

/** A main reason for which these virtual machines were down, in words that name them. */
export type SharedReason = { names: string[]; text: string };

/** Only the part of an outage that is inside the period counts. */
export type MachineDowntime = {
  vm: VmId;
  name: string;
  firstDownAt: SimMs;
  /** It was already down when the period began. */
  wasDown?: true;
  /** null: still down at the end of the period. */
  lastBackAt: SimMs | null;
  /** It did not come back at that time, but was deleted. */
  deleted?: true;
  outages: number;
  downtimeMs: SimMs;
  plannedMs: SimMs;
  lostMemory: boolean;
  /** Its guest was shut down, so it lost no data but has to boot. */
  wasShutDown?: true;
  /** Something went wrong while it was down, even if its downtime began as planned. */
  hadTrouble?: true;
  /** The cause of the longest outage comes first, even if a part of that outage is before the period. */
  causes: string[];
  /** The cause of its last outage. */
  lastCause: string;
  /** What kept it down longest, whatever the cause was. Empty if its downtime was too short to be diagnosed. */
  reason: string;
};

export type Report = Pick<Scenario, 'name' | 'startsAt' | 'seed' | 'timing' | 'clusters'> & {
  period: Period;
  hosts: number;
  vms: number;
  /** The most important events, in order, and the number of those that were left out. */
  moments: Moment[];
  moreMoments: number;
  /** There may have been faults, repairs or actions after the period. Comes from the datacenter itself. */
  hasSequel?: boolean;
  /** The longest downtime first. */
  machines: MachineDowntime[];
  /** The machines whose I/O was paused since the incident began, or together with one of these. `still` of them are frozen at the end. */
  frozen?:
    | { names: string[]; first: { at: SimMs; names: string[] }; longestMs: SimMs; still: number }
    | undefined;
  /** Those of the machines with the longest downtime first, and starting last. */
  reasons: SharedReason[];
  /** At the end of the period: stopped clusters, faults, and the warnings, the worst first. */
  warnings: string[];
  /** The longest outages with their events and all reasons of their machines, from which the changes to try are chosen. */
  longest: { vm: VmId; outage: ExplainedOutage; causes: Fact[]; recovery: Fact[]; reasons: Reason[] }[];
  /** Comes from the datacenter itself, so that figures that were changed after the period apply. */
  cost?: PeriodCost;
  /** From the datacenter too. */
  services?: { items: ServiceOutage[]; total: number };
  /** The incident of which this is the period. Other virtual machines can be unavailable at the same time. */
  incident?: Pick<ListedIncident, 'planned' | 'vms' | 'unavailable' | 'waitMs'>;
  /** When the incident began. A cause can precede its outage, and so the period. */
  beganAt: SimMs;
  /** False if the history led to another result than it did when it was written. */
  isFaithful: boolean;
};

/**
 * The downtime in the period without and with a change, summed over the virtual machines that are back on both sides
 * when the runs end. The others are counted in `staying`.
 */
export type TotalSaving = Pair<Measured> & {
  change: Change;
  refused: number;
  /** The same until the runs end, which is later than the period. */
  continued: Pair<Measured>;
  staying: Staying;
  /** How many virtual machines are in the sums. */
  summed: number;
  /** How many virtual machines lose their memory only with the change: of `staying.saved`, and of the others in the report. */
  memoryLosses: { saved: number; others: number };
  /** The change already alters downtime before the period, so the two figures cannot be compared. */
  differsBefore?: boolean;
};

/** Why no link can open a history. In a link that is not repeatable, the actions would lead to another state. */
export type NoLink = { because: 'too-large' | 'not-repeatable' };
