/** How many people use a service, and how many wait. A person who uses several services counts once. */
import { calendarAt, CURVES, multiplierAt } from '../load/curves.ts';
import { staffOf } from '../business-figures/exposure.ts';
import type { Money } from '../business-figures/money.ts';
import { workWeekOf } from '../business-figures/work-week.ts';
import type { Service } from './service.ts';
import { waitingOf, type PeopleWaiting } from './work.ts';

type Used = Pick<Service, 'users' | 'curve' | 'workLostPercent' | 'salesLostPercent'>;

/** A company at a time from `localMs`. `people`: its employees if their number is known, or else Infinity. */
export type Workforce = { money: Money; people: number; local: number };

/** Whether the users of a service are employees. Those of a shop or of its database are customers. */
export const isForStaff = ({ workLostPercent, salesLostPercent, curve }: Used): boolean =>
  workLostPercent > 0 || (salesLostPercent === 0 && curve === 'office');

const activeOf = (users: number, curve: Used['curve'], { money, local }: Workforce): number => {
  if (curve === 'office' && money.workingHours) return Math.round(users * workWeekOf(money).office.at(local));
  const [{ time, isWeekend }, { peak, weekend }] = [calendarAt(local), CURVES[curve]];
  return Math.round(((users * multiplierAt(curve, time)) / peak) * (isWeekend ? weekend : 1));
};

/** Returns the number of open sessions. */
export const sessionsOf = (service: Used, workforce: Workforce): number => {
  const max = isForStaff(service) ? workforce.people : Infinity;
  // A curve can be higher on a weekend than at the peak of a working day.
  return Math.min(max, activeOf(Math.min(service.users, max), service.curve, workforce));
};

/**
 * Counts each waiting person once. We assume that using one service says nothing about using another, as for the share
 * of stopped work, and that the same customers use all services of a shop. `stoppedOf` gives a service's lost share.
 */
export const peopleWaiting = <S extends Used>(
  services: readonly S[],
  stoppedOf: (service: S) => number,
  workforce: Workforce,
): PeopleWaiting => {
  const waitingFor = (it: S) => waitingOf(sessionsOf(it, workforce), stoppedOf(it));
  const ofStaff = services.filter(isForStaff);
  const staff = Math.min(workforce.people, staffOf(services, workforce.money));
  const atWork = Math.max(
    1,
    activeOf(staff, 'office', workforce),
    ...ofStaff.map((it) => sessionsOf(it, workforce)),
  );
  const working = ofStaff.reduce((share, it) => share * (1 - waitingFor(it) / atWork), 1);
  return {
    staff: Math.round(atWork * (1 - working)),
    customers: Math.max(0, ...services.filter((it) => !isForStaff(it)).map(waitingFor)),
  };
};
