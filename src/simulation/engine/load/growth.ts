/** The factor by which customers multiplied the load at an instant, read from the log of their changes. */
import { growthOf, type Growth } from '../../domain/customers/customers.ts';
import type { SimMs } from '../../domain/units.ts';
import { FORGOTTEN } from '../kernel/activity-log.ts';
import type { ReadWorld } from '../kernel/context.ts';

export const GROWTH_KEY = 'growth';

export const growthAt = (world: ReadWorld, at: SimMs): Growth | null => {
  const present = growthOf(world.customers);
  if (present === null || at >= world.now) return present;
  const log = world.series[GROWTH_KEY] ?? [];
  const next = log.findIndex((instant, i) => i % 2 === 0 && instant > at && log[i + 1] !== FORGOTTEN);
  return next === -1 ? present : { ...present, scale: log[next + 1] };
};

export const growthChangeTimes = (world: ReadWorld): SimMs[] =>
  (world.series[GROWTH_KEY] ?? []).filter((_, i) => i % 2 === 0);

/** The highest growth from an instant until now. */
export const peakGrowth = (world: ReadWorld, since: SimMs): Growth | null => {
  const present = growthOf(world.customers);
  const log = world.series[GROWTH_KEY] ?? [];
  const earlier = log.filter((_, i) => i % 2 === 1 && log[i - 1] > since);
  return present && { ...present, scale: Math.max(present.scale, ...earlier) };
};
