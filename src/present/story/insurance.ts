/** The figures of the boards `closing` and `average`: the outages that the story has played, and the prices and averages of Averages. */
import { workingHoursIn } from '../../simulation/domain/business-figures/cost.ts';
import { rivalsIn } from '../../simulation/domain/business-figures/plan-text.ts';
import type { Insurance, InsuredOutage } from '../../simulation/domain/replay/insurance.ts';
import { DAY } from '../../simulation/domain/units.ts';
import { oddsText, yearlyAmount, type BoardPlan } from './boards.ts';
import { costSince, figureScopeOf, spokenTime, waitOf } from './figures.ts';
import type { WrittenOutage } from './schema.ts';
import type { Take } from './take.ts';
import type { Bill } from '../../plan/bill/model/bill.ts';

export type PlayedOutage = Omit<InsuredOutage, 'workingHours'> & { cost: number; isOver: boolean };

/** Returns the last user wait in a take, and its cost. */
export const playedOutage = (take: Take, { of, detail }: WrittenOutage): PlayedOutage => {
  const scope = figureScopeOf(take, of ?? null);
  const { from, ms, isOver } = waitOf(scope);
  return {
    detail,
    startsAt: (Date.parse(`${take.scenario.startsAt}Z`) + from) % DAY,
    waitMs: ms,
    waited: spokenTime(ms).value,
    cost: costSince(scope, from),
    isOver,
  };
};

/** `plan` has the rival and the names of the story, and the bill is that of its own design. */
export const insuranceOf = (
  plan: BoardPlan,
  { now, perYear }: Bill,
  outages: readonly PlayedOutage[],
  note: string,
): Insurance => {
  const { currency, workingHour, hourFrom, breakEvens } = plan;
  const [{ avoidedHours, keptCustomers: customers }] = breakEvens;
  const [own, rival] = rivalsIn(plan);
  const saved = yearlyAmount(rival.downtime, plan) - yearlyAmount(own.downtime, plan);
  return {
    currency,
    workingHour,
    hourFrom,
    designs: [rival, own].map(({ name, phrase, price }) => ({
      name,
      phrase,
      perYear: yearlyAmount(price, plan),
    })),
    order: { equipment: own.equipment, now, perYear, years: plan.years },
    outages: outages.map(({ detail, startsAt, waitMs, waited, cost }) => ({
      detail,
      startsAt,
      waitMs,
      waited,
      // Where no service has a cost, all work counts as stopped.
      workingHours: workingHour > 0 ? cost / workingHour : workingHoursIn(waitMs, plan),
    })),
    odds: oddsText(plan),
    avoided: { workingHours: workingHour > 0 ? (saved - customers) / workingHour : avoidedHours, customers },
    note,
  };
};
