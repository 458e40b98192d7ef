/** The durations and restarts that are predicted before an action is started. */
import type { HostId, VmId } from '../ids.ts';
import type { OutagePhase } from '../outages/outage-steps.ts';
import type { SimMs } from '../units.ts';

/**
 * `leastMs` and `mostMs` are the minimum and maximum of a range that holds about 90 % of all outcomes. Without
 * randomness, all three values are equal and exact.
 */
export type DurationEstimate = { ms: SimMs; leastMs: SimMs; mostMs: SimMs };

/** The parts of a migration: saving or copying, changing the owner or pausing, restoring or finishing. */
export type MigrationParts = { saveMs: SimMs; ownerMs: SimMs; restoreMs: SimMs };

/**
 * The duration that the console predicted before the action was started; the result repeats it. For a migration, it is
 * the downtime, with its parts. For emptying a host, it is the time until all virtual machines have left.
 */
export type DurationForecast = DurationEstimate & { parts?: MigrationParts };

/** Why a virtual machine stays down after its host has lost power. */
export const STAY_DOWN_REASONS = [
  /** Neither a cluster nor VMware HA protects it. */
  'unprotected',
  'clusterDown',
  'noAutoStart',
  /** No running host may take it over. */
  'noHost',
  /** The hosts that may take it over lack memory, cannot use its disks, or have another obstacle. */
  'memory',
  'storage',
  'obstacle',
] as const;
export type StayDownReason = (typeof STAY_DOWN_REASONS)[number];

/** Why the cluster skips a host that is on. `noMember`: the host is cut off, or its cluster service does not work. */
export const EXCLUSION_REASONS = [
  'notOwner',
  'quarantined',
  'noMember',
  'maintenance',
  'paused',
  'vmVersion',
] as const;
export type ExcludedHost = { host: HostId; why: (typeof EXCLUSION_REASONS)[number] };

/** What becomes of a virtual machine whose host loses power. */
export type RestartForecast = {
  vm: VmId;
  /**
   * `uncertain`: the restart depends on chance. `unreachable`: the machine restarts, but perhaps where users cannot
   * reach it. `unknown`: no prediction is possible.
   */
  outcome: 'restarts' | 'staysDown' | 'uncertain' | 'unreachable' | 'unknown';
  /** Its new host, where that is certain. */
  to: HostId | null;
  /** The time from the power loss until the machine is available; null unless it restarts. */
  downtime: DurationEstimate | null;
  /** The phases of the typical downtime. */
  phases: OutagePhase[];
  /** Set only if the machine stays down, for the same reason in every run. */
  why?: StayDownReason | undefined;
  /** The nodes that could run the machine, but may not. Set only with `why`, which describes the other nodes. */
  barred?: ExcludedHost[] | undefined;
  /**
   * Some nodes run in a site other than that of the machine's storage. Set only with `why`, which does not describe
   * those nodes.
   */
  otherSite?: true | undefined;
  /** Only with `uncertain`: in every run, at least one of the host's uncertain machines stays down. */
  someStayDown?: true | undefined;
  /** The result comes from fewer runs than the full forecast. */
  isRough?: true | undefined;
  /**
   * How long the cluster waits for the machine's host, or VMware HA for a heartbeat. Set only if the machine restarts
   * after such a wait.
   */
  waitMs?: SimMs | undefined;
};

/**
 * Returns "49.7 s" if nothing is left to chance, and "49.7 s (43.5 s to 56.9 s)" otherwise. `text` formats one
 * duration.
 */
export const estimateText = (
  { ms, leastMs, mostMs }: DurationEstimate,
  text: (ms: SimMs) => string,
): string =>
  text(leastMs) === text(mostMs) ? text(ms) : `${text(ms)} (${text(leastMs)} to ${text(mostMs)})`;

/** A virtual machine and its target host. A query writes it as "vm:1>host:2". */
export type VmDestination = { vm: VmId; to: HostId };
export const moveText = ({ vm, to }: VmDestination): string => `${vm}>${to}`;
export const moveOf = (text: string): VmDestination => {
  const [vm, to] = text.split('>');
  return { vm: vm as VmId, to: to as HostId };
};

/** `mayBeRough`: a power loss may be simulated 19 times instead of up to 120, for a quick first answer. */
export type ForecastPrecision = { mayBeRough?: boolean | undefined };

/** A warning of the Overview that an action would cause. */
export type PredictedWarning = {
  /** The warning's kind in the diagnosis, then a slash and its variant: `pool/lastCopy`. */
  kind: string;
  severity: 'serious' | 'warning';
  about: string[];
  text: string;
  /** The time from the action until the warning appears; null if warnings were checked only at the end. */
  afterMs: number | null;
  /** How long the warning is shown in total; null if it outlasts the forecast. */
  forMs: number | null;
  /** The warning already exists, and makes the action dangerous. */
  isPresent?: true | undefined;
};

/** Part of every forecast that simulates a copy of the world. The worst warnings come first; absent if there are none. */
export type WithWarnings = { warnings?: PredictedWarning[] | undefined };
