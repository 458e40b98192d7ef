/** The company of a datacenter, as Setup shows and changes it. */
import { moneyOf } from '../business-figures/figures.ts';
import { DEFAULT_WORKING_HOURS, type WorkingHours } from '../business-figures/working-hours.ts';
import type { Scenario } from '../scenario.ts';
import { isForStaff } from '../services/people.ts';
import { isAssumed, type Assumable } from './assumed.ts';

export type CompanyRow = { name: string; people: number; workingHours: WorkingHours; currency: string };

export const companyOf = ({ name, money = {} }: Scenario): CompanyRow & Assumable => {
  const { employees: people, workingHours = DEFAULT_WORKING_HOURS, currency } = moneyOf(money);
  const entered = { people: money.employees, workingHours: money.workingHours, currency: money.currency };
  const assumed = Object.entries(entered).flatMap(([field, value]) => (value === undefined ? field : []));
  return { name, people, workingHours, currency, assumed };
};

/** Scales a number of users to another staff. A service that had users keeps one. */
export const scaledUsers = (users: number, factor: number): number =>
  Math.max(Math.min(1, users), Math.round(users * factor));

/** Enters values of the company. The users that we assumed for its services follow the number of people. */
export const withCompany = (scenario: Scenario, change: Partial<CompanyRow>): Scenario => {
  const { name = scenario.name, people, workingHours, currency } = change;
  const money = {
    ...scenario.money,
    ...(people !== undefined && { employees: people }),
    ...(workingHours && { workingHours }),
    ...(currency !== undefined && { currency }),
    // The rate of another currency would be wrong.
    ...(currency !== undefined && currency !== companyOf(scenario).currency && { exchangeRate: undefined }),
  };
  const factor = people && money.headCounts ? people / (companyOf(scenario).people || people) : 1;
  const services = scenario.services?.map((it) =>
    isAssumed(it, 'users') && isForStaff(it) ? { ...it, users: scaledUsers(it.users, factor) } : it,
  );
  return {
    ...scenario,
    name,
    ...(Object.keys(money).length > 0 && { money }),
    ...(services && { services }),
  };
};
