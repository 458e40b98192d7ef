/** The shares of all work and all sales that depend on each service. */
import type { MemberId, Service, ServiceInterval } from '../services/service.ts';
import { partsOf } from '../services/parts.ts';
import type { Exposure } from './cost.ts';
import { FIGURES } from './figures.ts';
import type { Money } from './money.ts';

/**
 * Returns the staff against which the users of services are measured, never fewer than the users of any service. Unless
 * users are head counts, it is at most the default staff, so that the cost follows the number of employees.
 */
export const staffOf = (
  services: readonly Pick<Service, 'users' | 'workLostPercent'>[],
  { employees, headCounts }: Money,
): number =>
  services
    .filter(({ workLostPercent }) => workLostPercent > 0)
    .reduce(
      (max, { users }) => Math.max(max, users),
      (headCounts ? employees : Math.min(employees, FIGURES.employees.defaultValue)) || 1,
    );

/** A stated cost follows the working hours or the shop. For any other curve, each hour costs the same. */
const statedExposure = (amount: number, curve: Service['curve']): Exposure => {
  const on = curve === 'office' || curve === 'shop' ? curve : 'flat';
  return {
    ...fixedExposure(0),
    ...(amount > 0 && { stated: { office: 0, shop: 0, flat: 0, [on]: amount } }),
  };
};

/** Returns a function that gives the exposure lost in an interval. */
export const exposureOf = (services: readonly Service[], money: Money) => {
  const staff = staffOf(services, money);
  const byName = new Map(services.map((service) => [service.name, service]));
  return ({ service, lost }: Pick<ServiceInterval, 'service' | 'lost'>): Exposure => {
    const { users, workLostPercent, salesLostPercent, costPerHour, curve } = byName.get(service)!;
    if (costPerHour !== undefined) return statedExposure(lost * costPerHour, curve);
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
    .map((service) => {
      const lostOf = (part: readonly MemberId[]) => {
        const outside = part.filter(isOutside).length;
        return outside === 0 ? 1 : Number(service.split) * (1 - outside / part.length);
      };
      return { service: service.name, lost: Math.max(...partsOf(service).map(lostOf)) };
    })
    .map(exposureOf(services, money));
