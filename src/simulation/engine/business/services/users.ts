/** Tells the services that people use from those that only support others. */
import { workingCost } from '../../../domain/business-figures/cost.ts';
import { exposureOf } from '../../../domain/business-figures/exposure.ts';
import { countedUnder } from '../../../domain/services/counted-under.ts';
import type { Service, ServiceInterval } from '../../../domain/services/service.ts';
import type { World } from '../../kernel/world.ts';
import { moneyIn } from '../figures/figures.ts';
import { byServicesAt, presentServices, servicesIn } from './defined.ts';
import { isPlanned } from './outages.ts';

/** Returns the services that people use directly. The others only support these, or have no users. */
export const usedByPeople = (services: readonly Service[]): Service[] => {
  const used = new Set(services.flatMap(({ uses }) => uses));
  return services.filter(
    (it) => it.users > 0 && !it.role && !used.has(it.name) && countedUnder(it, services).length === 0,
  );
};

export const losesMoney = ({ users, workLostPercent, salesLostPercent, costPerHour = 0 }: Service): boolean =>
  users * workLostPercent + salesLostPercent + costPerHour > 0;

/** Returns the services whose outages people notice: those that they use, and those that lose work or sales. */
export const noticedByPeople = (services: readonly Service[]): Service[] => {
  const used = new Set(usedByPeople(services));
  return services.filter((it) => used.has(it) || losesMoney(it));
};

/** Intervals of the same kind hold people up in the same way. */
const kindOf = (interval: ServiceInterval): string => {
  if (interval.cause.kind === 'slow') return 'slow';
  return isPlanned(interval) ? 'planned' : 'failure';
};

/**
 * Keeps the intervals that count wherever services are counted or listed: those of the services that people use. A
 * supporting service counts only if it loses work or sales that none of these accounts for.
 */
export const countedAmong = (world: World, intervals: readonly ServiceInterval[]): ServiceInterval[] => {
  const all = servicesIn(world);
  const present = presentServices(world, all);
  const removed = usedByPeople(all).filter(({ name }) => !present.some((it) => it.name === name));
  const [used, costly] = [[...usedByPeople(present), ...removed], all.filter(losesMoney)].map(
    (some) => new Set(some.map(({ name }) => name)),
  );
  const usedAt = byServicesAt(
    world,
    all,
    (existing) => new Set(usedByPeople(existing).map(({ name }) => name)),
  );
  const isUsed = ({ service, from }: ServiceInterval) => used.has(service) || usedAt(from).has(service);
  const felt = Map.groupBy(
    intervals.filter((it) => it.lost > 0 && isUsed(it)),
    kindOf,
  );
  const isAccountedFor = (one: ServiceInterval) =>
    felt.get(kindOf(one))?.some(({ from, to }) => from < one.to && one.from < to);
  return intervals.filter(
    (it) => isUsed(it) || (it.lost > 0 && costly.has(it.service) && !isAccountedFor(it)),
  );
};

/** Sorts by the cost of a working hour, not of the current hour, so that the order is the same all day. */
export const costliestFirst = (
  world: World,
  some: readonly Service[],
  all: readonly Service[],
): Service[] => {
  const money = moneyIn(world);
  const exposureFor = exposureOf(all, money);
  return some
    .map((it) => ({ it, cost: workingCost([exposureFor({ service: it.name, lost: 1 })], money).total }))
    .sort((a, b) => b.cost - a.cost)
    .map(({ it }) => it);
};
