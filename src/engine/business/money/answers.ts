/** The answers to the queries of money. */
import type { MoneyQueries } from '../../../protocol/money.ts';
import type { World } from '../../kernel/world.ts';
import { periodCost } from './cost.ts';
import { amountsIn, moneyIn } from './figures.ts';
import { costIfDown } from './if-down.ts';
import { planIn } from './plan.ts';

export const moneyAnswers: {
  [N in keyof MoneyQueries]: (world: World, args: MoneyQueries[N]['args']) => MoneyQueries[N]['answer'];
} = {
  money: moneyIn,
  cost: periodCost,
  costForecast: (world, { vm, ms }) =>
    Object.hasOwn(world.vms, vm)
      ? {
          total: costIfDown(world, [vm], { from: world.now, to: world.now + ms }),
          currency: moneyIn(world).currency,
        }
      : null,
  costPlan: (world) => ({
    plan: planIn(world),
    amounts: Array.from(amountsIn(world))
      .filter(([vm]) => Object.hasOwn(world.vms, vm))
      .map(([vm, perHour]) => ({ vm, name: world.vms[vm].name, perHour })),
  }),
};
