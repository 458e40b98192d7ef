/** Schedules the animations of tiles and disks to their new node. They follow simulated time, and take the same time on the screen at any speed. */
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { OwnerMove } from '../../view-models/picture/moves.ts';
import { elapsedFraction } from '../../view-models/picture/elapsed-fraction.ts';
import type { FramePlacement } from './places.ts';

/** `since` and `until` are screen times. */
export type MoveAnimation = { id: string; from: HostId; since: number; until: number };

/** From the simulated time `at` on, which was shown at the screen time `shownAt`, the clock ran at `speed`. */
export type Pace = { at: SimMs; shownAt: number; speed: number };

/** The duration in real time, at any playback speed. */
const TRAVEL_MS = 600;
const APART_MS = 60;
/** The maximum number of staggered starts. Later objects leave together, or the last of fifty would wait three seconds. */
const MAX_TURNS = 10;
/** Older paces only move trips that have long ended. */
const MAX_PACES = 8;

export type MovingObject = { id: string; move: OwnerMove | null | undefined };

export const travelersIn = ({ vms, disks }: FramePlacement): MovingObject[] => [
  ...vms.flat().filter(({ state }) => state === 'here'),
  ...disks,
];

/**
 * Converts a simulated time to the time at which it is on the screen. A film changes its speed just when machines move, and
 * the current speed alone would cut their trips short, or repeat them.
 */
export const screenTimeOf = (time: SimMs, paces: readonly Pace[]): number => {
  const { at, shownAt, speed } = paces.findLast((pace) => pace.at <= time) ?? paces[0];
  return shownAt + (time - at) / speed;
};

export const withPace = (paces: readonly Pace[], at: SimMs, speed: number): Pace[] => [
  ...paces.filter((pace) => pace.at <= at).slice(-MAX_PACES),
  { at, shownAt: screenTimeOf(at, paces), speed },
];

/** Returns the animation of each object's last move. */
export const tripsOf = (travelers: readonly MovingObject[], paces: readonly Pace[]): MoveAnimation[] =>
  travelers.flatMap(({ id, move }) => {
    if (!move?.done) return [];
    const since = screenTimeOf(move.done.at, paces) + Math.min(move.done.turn, MAX_TURNS) * APART_MS;
    return [{ id, from: move.from, since, until: since + TRAVEL_MS }];
  });

/** Returns the fraction of the distance that remains, eased like `--ease-travel`: a gentle start and a long arrival. */
export const wayLeft = ({ since, until }: MoveAnimation, now: number): number => {
  const t = elapsedFraction(since, until, now);
  return (1 - t) ** 3 * (1 + 3 * t);
};
