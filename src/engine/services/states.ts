/** The states of the services of a datacenter: now, over a period, and piece by piece during a long run. */
import type { Stretch } from '../../domain/services/service.ts';
import { memoryMs, stretchesFrom } from '../../domain/services/stretches.ts';
import type { SimMs } from '../../domain/units.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { servicesIn } from './defined.ts';
import { evidenceIn } from './evidence.ts';

const cutTo = (world: ReadWorld, from: SimMs, to: SimMs): Stretch[] => {
  const services = servicesIn(world);
  const found = stretchesFrom(services, evidenceIn(world, from - memoryMs(services)));
  return [...found.values()]
    .flat()
    .map((stretch) => ({ ...stretch, from: Math.max(from, stretch.from), to: Math.min(to, stretch.to) }))
    .filter((stretch) => stretch.to > stretch.from);
};

/** When services were not Available between two times, as far as the datacenter still lists its outages. */
export const stretchesIn = (world: ReadWorld, from: SimMs = 0, to: SimMs = world.now): Stretch[] =>
  cutTo(world, from, Math.min(to, world.now));

/** By name, the services that are not Available now. */
export const troubledNow = (world: ReadWorld): Map<string, Stretch> =>
  new Map(cutTo(world, world.now, world.now + 1).map((stretch) => [stretch.service, stretch]));

/**
 * Returns a function that gives the stretches since it was last called. Its cost follows the new outages, and it misses
 * none if it is called before the list of outages drops them.
 */
export const followServices = (from: SimMs = 0): ((world: ReadWorld) => Stretch[]) => {
  let reached = from;
  return (world) => {
    const stretches = stretchesIn(world, reached);
    reached = world.now;
    return stretches;
  };
};
