/** The figures of a report on a period of the history. */
import type { Change } from './changes.ts';
import type { Saving } from './comparison.ts';
import type { Fact } from './facts.ts';
import type { VmId } from './ids.ts';
import type { ExplainedOutage } from './records/outages.ts';
import type { Scenario } from './scenario.ts';
import type { SimMs } from './units.ts';

export type Period = { from: SimMs; to: SimMs };

export type Moment = { at: SimMs; text: string };

/** Only the part of an outage that is inside the period counts. */
export type MachineDowntime = {
  name: string;
  firstDownAt: SimMs;
  /** null: still down at the end of the period. */
  lastBackAt: SimMs | null;
  outages: number;
  downtimeMs: SimMs;
  plannedMs: SimMs;
  lostMemory: boolean;
  /** The cause of the longest outage comes first. */
  causes: string[];
};

export type Report = Pick<Scenario, 'name' | 'startsAt' | 'seed' | 'timing' | 'clusters'> & {
  period: Period;
  hosts: number;
  vms: number;
  /** The most important events, in order, and the number of those that were left out. */
  moments: Moment[];
  moreMoments: number;
  /** The longest downtime first. */
  machines: MachineDowntime[];
  /** The longest outages with their events, from which the changes to try are chosen. */
  longest: { vm: VmId; outage: ExplainedOutage; causes: Fact[]; recovery: Fact[] }[];
  /** When the incident began. A cause can precede its outage, and so the period. */
  beganAt: SimMs;
  /** False if the history led to another result than it did when it was written. */
  isFaithful: boolean;
};

/** The downtime of all virtual machines together, without and with a change. */
export type TotalSaving = Saving & { change: Change; continued: NonNullable<Saving['continued']> };

/** Why no link can open a history. In a link that is not repeatable, the actions would lead to another state. */
export type NoLink = { because: 'too-large' | 'not-repeatable' };
