/** Where the cost of a service appears that loses no work and no sales itself, such as a database. */
import { inOrder } from './order.ts';
import type { Service } from './service.ts';

type Staked = Pick<Service, 'name' | 'needs' | 'uses' | 'workLostPercent' | 'salesLostPercent'>;

export const hasOwnCost = (service: Staked): boolean =>
  service.workLostPercent + service.salesLostPercent > 0;

/** The nearest services that need it and have a cost of their own; none if it has one itself. */
export const countedUnder = (service: Staked, all: readonly Staked[]): string[] => {
  if (hasOwnCost(service)) return [];
  const passing = new Set([service.name]);
  const names: string[] = [];
  for (const other of inOrder(all)) {
    if (!other.needs.some((need) => passing.has(need.service))) continue;
    if (hasOwnCost(other)) names.push(other.name);
    else passing.add(other.name);
  }
  return names;
};

/** Its outages cost nothing only because no figures say what they cost. */
export const isUnpriced = (service: Staked & { countedUnder: readonly string[] }): boolean =>
  !hasOwnCost(service) && service.countedUnder.length === 0;
