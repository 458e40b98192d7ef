/** What the cluster stores in its records while it moves and starts roles. */
import type { SimEventId, HostId, JobId } from '../ids.ts';
import type { SimMs } from '../units.ts';

/** A live migration that waits for its turn (R-1380). */
export type QueuedMove = {
  /** The position in the queue: the lowest number goes first. */
  number: number;
  from: HostId;
  /** null: the best node when its turn comes. */
  to: HostId | null;
  /** null: the cluster started the move automatically. */
  job: JobId | null;
  because: SimEventId;
  /** The move has had to wait, and the event about that has been emitted. */
  isTold: boolean;
  /** Since when something other than the limit has blocked the move. */
  blockedAt: SimMs | null;
};

/** Why a group that should be Online is not, until a node can take it. `by` is the name of the other group. */
export type Parked = { why: 'preempted' | 'antiAffinity' | 'affinityRule'; by: string };

/** The checks that a cluster runs only while there is a reason to. */
export type RoleCheck = 'queue' | 'networks' | 'parked' | 'balance' | 'balanceOnJoin';

/** When each check is due. */
export type RoleChecks = {
  queue?: SimMs;
  networks?: SimMs;
  parked?: SimMs;
  balance?: SimMs;
  balanceOnJoin?: SimMs;
};
