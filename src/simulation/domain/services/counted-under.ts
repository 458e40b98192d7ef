/** Finds where the cost appears for a service that loses no work and no sales itself, such as a database. */
import { inDependencyOrder } from './dependency-order.ts';
import type { Service } from './service.ts';

type ServiceExposure = Pick<
  Service,
  'name' | 'needs' | 'uses' | 'workLostPercent' | 'salesLostPercent' | 'costPerHour'
>;

export const hasOwnCost = (service: ServiceExposure): boolean =>
  service.workLostPercent + service.salesLostPercent + (service.costPerHour ?? 0) > 0;

/** Returns the nearest services that need this one and have their own cost; none if it has its own. */
export const countedUnder = (service: ServiceExposure, all: readonly ServiceExposure[]): string[] => {
  if (hasOwnCost(service)) return [];
  const passing = new Set([service.name]);
  const names: string[] = [];
  for (const other of inDependencyOrder(all)) {
    if (!other.needs.some((need) => passing.has(need.service))) continue;
    if (hasOwnCost(other)) names.push(other.name);
    else passing.add(other.name);
  }
  return names;
};

/** Whether the outages of a service cost nothing only because no figures give their cost. */
export const isUnpriced = (service: ServiceExposure & { countedUnder: readonly string[] }): boolean =>
  !hasOwnCost(service) && service.countedUnder.length === 0;
