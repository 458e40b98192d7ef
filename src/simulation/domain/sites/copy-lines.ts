/** What the loss of a site would cost now: one line for each direction of copying, and one for each replica in it. */
import type { ArrayId, SiteId, VmId } from '../ids.ts';
import type { SimMs } from '../units.ts';

export const COPY_STEPS = [
  'failOverSite',
  'resyncReplication',
  'planned',
  'unplanned',
  'resumeVmReplication',
  'resyncVmReplication',
  'startInitialReplication',
  'turnOffReplica',
  'markAsReplica',
  'reverseVmReplication',
] as const;

/** An action, or a kind of failover to replicas. */
export type CopyStep = (typeof COPY_STEPS)[number];

/** The figures of several copies are the worst of those that have one. */
export type CopyFigures = {
  /** The copy has every write up to this instant; null: there is no usable copy. */
  lastCopyAt: SimMs | null;
  /** Both are null if a failover would bring nothing back. `takesMs` lasts from its start until the last machine is available. */
  workLostMs: SimMs | null;
  takesMs: SimMs | null;
  /** What is wrong, in sentences; null if nothing is. */
  trouble: string | null;
};

/** `step` is the failover, the repair or the way back, and applies to `vms`. */
export type CopyLine = CopyFigures & { vms: VmId[]; step: CopyStep };

export type CopyDirection = CopyLine & {
  site: SiteId;
  to: SiteId;
  /** The arrays that are copied; empty with Hyper-V Replica. */
  arrays: ArrayId[];
  /** One line for each machine with Hyper-V Replica, the worst first. */
  replicas: CopyLine[];
};

export type SiteCopies = {
  at: SimMs;
  /** The worst first. */
  directions: CopyDirection[];
  /** The virtual machines that have no copy in another site. */
  uncopied: VmId[];
  /** Null while a site is lost or fails over: "if it fails" would then be no news. */
  headline: { isWarning: boolean; sentence: string; detail: string } | null;
};

/** Sorts copies that cannot fail over first, then those with trouble, then by their lost work. */
export const byCopyTrouble = (a: CopyFigures, b: CopyFigures): number =>
  Number(b.takesMs === null) - Number(a.takesMs === null) ||
  Number(b.trouble !== null) - Number(a.trouble !== null) ||
  (b.workLostMs ?? 0) - (a.workLostMs ?? 0);

export const worstFigures = (all: readonly CopyFigures[]): CopyFigures => {
  const worst = (key: Exclude<keyof CopyFigures, 'trouble'>, pick: (a: number, b: number) => number) =>
    all.reduce<SimMs | null>(
      (found, { [key]: one }) => (one === null ? found : pick(found ?? one, one)),
      null,
    );
  return {
    lastCopyAt: worst('lastCopyAt', Math.min),
    workLostMs: worst('workLostMs', Math.max),
    takesMs: worst('takesMs', Math.max),
    trouble: all.toSorted(byCopyTrouble).at(0)?.trouble ?? null,
  };
};
