/** The shares of all work and all sales that depend on each service. */
import type { MemberId, Service, ServiceInterval } from '../services/service.ts';
import type { Exposure } from './cost.ts';
import { FIGURES } from './figures.ts';
import type { Money } from './money.ts';

/**
 * Returns a function that gives the exposure lost in an interval. A service's users are measured against the default
 * staff or a smaller actual one, but never against fewer than the users of any service. So the cost follows the number
 * of employees.
 */
export const exposureOf = (services: readonly Service[], { employees }: Money) => {
  const staff = services
    .filter(({ workLostPercent }) => workLostPercent > 0)
    .reduce(
      (max, { users }) => Math.max(max, users),
      Math.min(employees, FIGURES.employees.defaultValue) || 1,
    );
  const byName = new Map(services.map((service) => [service.name, service]));
  return ({ service, lost }: Pick<ServiceInterval, 'service' | 'lost'>): Exposure => {
    const { users, workLostPercent, salesLostPercent } = byName.get(service)!;
    return {
      work: (lost * (users / staff) * workLostPercent) / 100,
      sales: (lost * salesLostPercent) / 100,
      perHour: 0,
    };
  };
};

export const fixedExposure = (perHour: number): Exposure => ({ work: 0, sales: 0, perHour });

/** Returns the exposures lost when all virtual machines are down. Services that an outside server can provide continue. */
export const exposuresOfAll = (
  services: readonly Service[],
  money: Money,
  isOutside: (member: MemberId) => boolean,
): Exposure[] =>
  services
    .map(({ name, machines, split }) => {
      const outside = machines.filter(isOutside).length;
      return { service: name, lost: outside === 0 ? 1 : Number(split) * (1 - outside / machines.length) };
    })
    .map(exposureOf(services, money));
