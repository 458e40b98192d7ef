/** What must be true before the nodes of a cluster are upgraded, after Microsoft's list for a rolling upgrade (R-2009). */
import type { ClusterId, HostId } from '../ids.ts';

/** The first problem is the refusal. Versions come before the pool and the votes, because their remedy evicts nodes. */
export const PREPARATION_KINDS = [
  'noUpdatingRun',
  'nodesUp',
  'vmVersions',
  'poolHealthy',
  'spareVote',
  'backupsFinished',
  'updatesCurrent',
] as const;
export type PreparationKind = (typeof PREPARATION_KINDS)[number];

/** With `host`, that node is upgraded by hand. Otherwise the job upgrades the cluster. */
export type UpgradeSubject = { cluster: ClusterId; host?: HostId | undefined };

export type Preparation = {
  kind: PreparationKind;
  /** What must be true, as a line of a checklist. */
  text: string;
  /** Why it is not true now, and the next step; null if it is true. */
  problem: string | null;
  /** The upgrade is refused while there is a problem. Otherwise it starts, and logs a warning. */
  isRequired: boolean;
};
