/** The values of a service that a condition can test. */
import type { ServiceState } from '../../domain/services/service.ts';
import { isUnavailable, runsOf } from '../../domain/services/intervals.ts';
import type { World } from '../../engine/kernel/world.ts';
import { presentServices } from '../../engine/business/services/defined.ts';
import { intervalsLengthOf } from '../../engine/business/services/outages.ts';
import { intervalsIn, problemsNow } from '../../engine/business/services/states.ts';
import type { Tally } from './tally.ts';

/** Returns the readings of a service, or null if it does not exist. */
export const ofNamedService = (world: World, { since }: Tally, name: string) => {
  if (!presentServices(world).some((service) => service.name === name)) return null;
  const lengths = () => {
    const intervals = intervalsIn(world, since.at, world.now, { contention: false });
    return runsOf(intervals, (it) => it.service === name && isUnavailable(it)).map((run) =>
      intervalsLengthOf(world, run),
    );
  };
  return {
    exists: () => true,
    state: (): ServiceState => problemsNow(world).get(name)?.state ?? 'Available',
    downtime: () => lengths().reduce((sum, ms) => sum + ms, 0),
    longest: () => Math.max(0, ...lengths()),
  };
};
