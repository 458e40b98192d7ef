/** What a disaster and the recovery plan lead to, as played on a copy of the datacenter (R-2112). */
import type { GuestClusterId, StoreId, VmId } from '../ids.ts';
import type { PlanStep } from '../outages/recovery-plan.ts';
import type { MemberId } from '../services/service.ts';
import type { SimMs } from '../units.ts';
import type { CopyFate } from './disaster.ts';
import type { MissingEntry } from './stores.ts';

export type DisasterImpact = {
  /** null: it does not come back. */
  downtimeMs: SimMs | null;
  /** null: all work is lost, because no copy survives. */
  lostWorkMs: SimMs | null;
  /** The same if the disaster had struck just before the next copy was made. */
  worstLostWorkMs: SimMs | null;
  /** The figures are only the worse case, because they depend on something that was not entered. */
  unknown?: MissingEntry | undefined;
};

export type MachineOutcome = DisasterImpact & {
  vm: VmId;
  /** What brought the machine back; null if it stayed available, or stays down. */
  by: 'cluster' | 'failover' | 'restore' | 'reinstall' | null;
  /** The store and the time of the copy that it went back to. */
  store: StoreId | null;
  pointAt: SimMs | null;
  /** A further domain controller in no other service. Nobody waits for its promotion, because another one works. */
  isSpare?: true;
  /** It was back when its store had started it, before it was copied to its own storage. */
  ranFromStore?: true;
};

/**
 * An attack began with a break-in, `beforeMs` earlier. `lostWorkMs` has, by the name of each service, the most work that it
 * loses if the check finds malware in all later copies; null: it has no earlier one.
 */
export type BreakIn = { beforeMs: SimMs; lostWorkMs: Record<string, SimMs | null> };

/** `downtimeMs` is the sum of its stops, which can begin later than the failure. */
export type ServiceOutcome = DisasterImpact & {
  name: string;
  /** From the failure until it is back for good. null: it does not come back. */
  backAfterMs: SimMs | null;
  /** The member whose return ends its last stop, and the needed services through which it does, the nearest first. */
  awaited?: { member: MemberId; through: string[] };
};

export type DisasterOutcome = {
  failsAt: SimMs;
  /** When the last machine that comes back is back. */
  endsAt: SimMs;
  steps: PlanStep[];
  /** All virtual machines that were available. */
  machines: MachineOutcome[];
  /** The machines, running or not, that have no way back. */
  withoutCopy: Pick<MachineOutcome, 'vm' | 'unknown'>[];
  /** `isLost`: no domain controller survives, and no copy of one. */
  directory: { isLost: boolean; unknown: MissingEntry | undefined };
  applications: { guestCluster: GuestClusterId; downtimeMs: SimMs | null }[];
  services: ServiceOutcome[];
  copies: CopyFate[];
  breakIn?: BreakIn;
};
