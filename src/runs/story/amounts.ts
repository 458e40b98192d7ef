/** The amounts of a story become figures of its datacenter, so that stage, console and report calculate alike. */
import { moneyOf } from '../../domain/money/figures.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { StoryAmounts } from '../../domain/runs/story.ts';
import type { StoryFile } from './schema.ts';

export const amountsOf = ({ money }: StoryFile, scenario: Scenario): StoryAmounts | null =>
  money
    ? {
        currency: money.currency?.trim() ?? moneyOf(scenario.money).currency,
        perHour: money.perHour ?? null,
        repairMs: money.repair,
      }
    : null;

/** Amounts per hour are all that downtime costs in a story: they replace lost work and sales. */
export const withAmounts = (scenario: Scenario, amounts: StoryAmounts | null): Scenario => {
  if (amounts === null) return scenario;
  const { currency, perHour } = amounts;
  const fixed = perHour && { employees: 0, salesPerDay: 0, penaltyPerHour: 0, perHour };
  return { ...scenario, money: { ...scenario.money, currency, ...fixed } };
};
