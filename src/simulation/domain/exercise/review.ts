/** What the debrief draws: the learner's run beside the solution's, and the moments that cost points. */
import type { SimMs } from '../units.ts';

/** A period in which something is down, in which all that is down is starting, or in which a service is degraded. */
export type LanePart = { from: SimMs; to: SimMs; kind: 'down' | 'starting' | 'slow'; label: string };

export type LaneStep = { at: SimMs; text: string };

/**
 * `total` says how long anything was down, and can be empty. `steps` leaves out those that have a flag. After a
 * disaster, `returns` has each service at the time at which it is back.
 */
export type Lane = { total: string; parts: LanePart[]; steps: LaneStep[]; returns?: LaneStep[] };

/** A moment that cost points. `note` says what it cost. */
export type Flag = LaneStep & { note: string };

export type Review = {
  /** The first mistake, or else a wrong answer, or else the result. `row` is the position of that answer's row. */
  lead: { kind: 'mistake' | 'answer' | 'result'; text: string; row?: number };
  /** At most three, in time order. They include the first mistake, and the moment that failed the drill. */
  flags: Flag[];
  /** A time before every flag from which a replay passes; null without flags, or if the hints rule out a pass. */
  retryAt: SimMs | null;
  own: Lane;
  solution: Lane;
  /** When the learner's downtime first exceeded a limit. */
  limit: LaneStep | null;
  /** Where the points went. If there are many reasons, one entry sums up the smaller ones. */
  lost: { text: string; points: number }[];
};
