/** When tiles and disks travel to their new node, in simulated time. */
import type { HostId } from '../../domain/ids.ts';
import type { SimMs } from '../../domain/units.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { part } from '../../explain/picture/part.ts';
import type { Places } from './places.ts';

export type Trip = { id: string; from: HostId; since: SimMs; until: SimMs };

/** On the screen, at any speed. */
const TRAVEL_MS = 600;
const APART_MS = 60;
/** Later ones leave together, or the last of fifty would wait for three seconds. */
const MOST_TURNS = 10;
const FASTEST = 10;

/** Returns the last trip of each object; none at a speed at which the next change would overtake it. */
export const tripsOf = ({ vms, disks }: Places, speed: DatacenterState['transport']['speed']): Trip[] => {
  if (speed === 'max' || speed > FASTEST) return [];
  return [...vms.flat(), ...disks.flat()].flatMap(({ id, state, move }) => {
    if (state !== 'here' || !move?.done) return [];
    const since = move.done.at + Math.min(move.done.turn, MOST_TURNS) * APART_MS * speed;
    return [{ id, from: move.from, since, until: since + TRAVEL_MS * speed }];
  });
};

/** The share of the way that is still ahead: a gentle start and a long arrival, like `--ease-travel`. */
export const wayLeft = ({ since, until }: Trip, now: SimMs): number => {
  const t = part(since, until, now);
  return (1 - t) ** 3 * (1 + 3 * t);
};
