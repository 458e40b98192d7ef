/** What the cluster does when a resource fails, how often it checks the resource, and its timeouts. */
import { DAY, HOUR, MINUTE, SECOND, type SimMs } from '../units.ts';

/** 0: never restarted; 1: restarted, and never failed over; 2: restarted, then the group fails over. */
export type RestartAction = 0 | 1 | 2;

export type ResourcePolicies = {
  restartAction: RestartAction;
  /** Restarts on one node within the period. */
  restartThreshold: number;
  restartPeriodMs: SimMs;
  restartDelayMs: SimMs;
  /** Time until a resource that was left Failed is tried again; null: never. */
  retryPeriodMs: SimMs | null;
  /** Intervals of the basic and the thorough health check. */
  looksAliveMs: SimMs;
  isAliveMs: SimMs;
  /** A resource in a pending state is terminated after this long without progress. */
  pendingTimeoutMs: SimMs;
  /** If a call has not returned after this long, its resource monitor is terminated. */
  deadlockTimeoutMs: SimMs;
  /** The resource runs in its own resource monitor, so that a hang does not affect others. */
  separateMonitor: boolean;
};

/** The settings of one resource in a datacenter file. Without `possibleOwners`, every node can own it. */
export type ScenarioResource = { possibleOwners: string[]; policies: Partial<ResourcePolicies> };

/**
 * Defaults of Windows Server 2008. KB 947712 and KB 228923 give one restart for 2008; the API reference still has the 3
 * of Windows Server 2003.
 */
export const POLICIES_2008: ResourcePolicies = {
  restartAction: 2,
  restartThreshold: 1,
  restartPeriodMs: 15 * MINUTE,
  restartDelayMs: 500,
  retryPeriodMs: HOUR,
  looksAliveMs: 5 * SECOND,
  isAliveMs: MINUTE,
  pendingTimeoutMs: 3 * MINUTE,
  deadlockTimeoutMs: 5 * MINUTE,
  separateMonitor: false,
};

/**
 * The defaults, overridden by what is set for this resource. The pending timeout cannot exceed the deadlock timeout, and a
 * retry cannot come before the restart period is over.
 */
export const policiesOf = ({
  policies,
}: {
  policies: Readonly<Partial<ResourcePolicies>> | null;
}): Readonly<ResourcePolicies> => {
  if (policies === null) return POLICIES_2008;
  const all = { ...POLICIES_2008, ...policies };
  all.pendingTimeoutMs = Math.min(all.pendingTimeoutMs, all.deadlockTimeoutMs);
  if (all.retryPeriodMs !== null) all.retryPeriodMs = Math.max(all.retryPeriodMs, all.restartPeriodMs);
  return all;
};

/** The policies that differ from the defaults, always in the same order; null if none does. */
export const policiesSet = (policies: Partial<ResourcePolicies>): Partial<ResourcePolicies> | null => {
  const names = (Object.keys(POLICIES_2008) as (keyof ResourcePolicies)[]).filter(
    (name) => policies[name] !== undefined && policies[name] !== POLICIES_2008[name],
  );
  return names.length === 0 ? null : Object.fromEntries(names.map((name) => [name, policies[name]]));
};

type Amount = Exclude<keyof ResourcePolicies, 'separateMonitor'>;

export const POLICY_LIMITS: Record<Amount, readonly [min: number, max: number]> = {
  restartAction: [0, 2],
  restartThreshold: [0, 100],
  restartPeriodMs: [SECOND, 30 * DAY],
  restartDelayMs: [0, HOUR],
  retryPeriodMs: [SECOND, 30 * DAY],
  looksAliveMs: [100, DAY],
  isAliveMs: [100, DAY],
  pendingTimeoutMs: [SECOND, DAY],
  deadlockTimeoutMs: [SECOND, DAY],
};

export type PolicyProblem = { field: Amount; value: number; min: number; max: number };

/** The values in `input` that are out of range, alone or together with the present settings. */
export const policyProblems = (
  input: Partial<ResourcePolicies>,
  present: Partial<ResourcePolicies> | null = null,
): PolicyProblem[] => {
  const { deadlockTimeoutMs, restartPeriodMs } = { ...POLICIES_2008, ...present, ...input };
  return (Object.keys(POLICY_LIMITS) as Amount[]).flatMap((field) => {
    const value = input[field];
    if (value === undefined || value === null) return [];
    const [low, high] = POLICY_LIMITS[field];
    const min = field === 'retryPeriodMs' ? Math.max(low, restartPeriodMs) : low;
    const max = field === 'pendingTimeoutMs' ? Math.min(high, deadlockTimeoutMs) : high;
    return Number.isInteger(value) && value >= min && value <= max ? [] : [{ field, value, min, max }];
  });
};
