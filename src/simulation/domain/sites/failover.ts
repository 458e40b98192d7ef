/** The record and the forecast of a failover from one site to another. */
import type { ArrayId, GroupId, JobId, ResourceId, SiteId, VmId } from '../ids.ts';
import type { Refusal } from '../refusals.ts';
import type { SimMs } from '../units.ts';
import type { WithWarnings } from '../forecasts/forecast.ts';
import type { WithWait } from '../forecasts/move-price.ts';

/** The start order: each tier starts before those that need it (R-1147). */
export const TIERS = ['volumes', 'directory', 'databases', 'mail', 'applications', 'web'] as const;
export type Tier = (typeof TIERS)[number];
export type FailoverStep = 'quorum' | 'stop' | 'drain' | 'writable' | Tier | 'addresses';

/** The same virtual machines run in both sites, each on its own copy. The work done in `site` meanwhile is lost (R-1149). */
export type SplitBrain = { site: SiteId; since: SimMs; until: SimMs | null };

/** What a failover has achieved, so far or in the end. */
export type FailoverOutcome = {
  /** The disks that were not copied. */
  missingDisks?: readonly string[] | undefined;
  to: SiteId;
  forced: boolean;
  startedAt: SimMs;
  endedAt: SimMs | null;
  /** Why the failover was abandoned, as a clause. */
  failure: string | null;
  /** The virtual machines that the failover should restart. */
  vms: VmId[];
  /**
   * The machines that no node could start, even if an administrator has stopped them since, and those that were started
   * but are not available.
   */
  leftOff: VmId[];
  unreached: VmId[];
  /** From the last write that the copies have to the last write in the former site; null: no copy was made writable. */
  workLostMs: SimMs | null;
  /** When the first of the virtual machines became unavailable, and when the last one that was started was available. */
  downSince: SimMs | null;
  availableAt: SimMs | null;
  twoTruths: SplitBrain | null;
};

export type SiteFailover = FailoverOutcome & {
  job: JobId;
  /** The source arrays of the replications that the failover reverses. */
  arrays: ArrayId[];
  /** The running step and those after it. */
  steps: FailoverStep[];
  /**
   * The groups that the failover has taken offline and not yet started, and their resources that must come online
   * again.
   */
  waiting: GroupId[];
  held: ResourceId[];
  /** The failover was forced, and the two sites have not reached each other since. */
  isUnannounced: boolean;
  /** When the queued check of the failover is due. */
  lookAt: SimMs | null;
};

/** With a refusal, nothing else is predicted. An outcome without an end takes longer than a forecast looks ahead. */
export type FailoverForecast = WithWarnings &
  WithWait & { refusal: Refusal | null; outcome: FailoverOutcome | null };

/**
 * Whether the virtual machines were already running in the target site when the failover began, as the second set of a
 * split brain (R-1149).
 */
export const isHandOver = ({
  twoTruths,
  startedAt,
}: Pick<FailoverOutcome, 'twoTruths' | 'startedAt'>): boolean => twoTruths?.until === startedAt;
