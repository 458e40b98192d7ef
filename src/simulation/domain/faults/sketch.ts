/** What the small drawings of faults and stories show. */
import type { FaultKind } from '../faults.ts';

const PARTS = {
  nodePowerLoss: 'host',
  blueScreen: 'host',
  siteLoss: 'site',
  sitePowerLoss: 'all',
  networkDown: 'switch',
  partition: 'split',
  split: 'split',
  nicFailure: 'cable',
  arrayDown: 'array',
  storagePathLoss: 'path',
  driveFailure: 'drive',
  guestBugcheck: 'guest',
  guestHang: 'guest',
  arrayDestroyed: 'ruinedArray',
  siteDestroyed: 'ruinedSite',
  datacenterDestroyed: 'ruins',
  ransomwareAttack: 'locked',
} as const satisfies Partial<Record<FaultKind, string>>;

/** `other` is a fault that has no drawing of its own. */
export type SketchedPart = (typeof PARTS)[keyof typeof PARTS] | 'other';

export const sketchedPartOf = (kind: FaultKind): SketchedPart =>
  (PARTS as Partial<Record<FaultKind, SketchedPart>>)[kind] ?? 'other';

export const MAX_SKETCHED_HOSTS = 4;

export type Sketch = {
  hosts: number;
  /** The part that fails. */
  part?: SketchedPart;
  /** How many hosts fail, if it is more than one. Left out for a site: half of them. */
  lost?: number;
  /** A machine moves, a host restarts, both happen, or copies start in another site. */
  work?: 'move' | 'restart' | 'drain' | 'copy' | undefined;
  /** Whether the servers have the storage in them, or each of two sites has its own. */
  storage?: 'pool' | 'sites';
  hasVotes?: true;
};
