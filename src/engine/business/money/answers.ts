/** The answers to the queries of money. */
import type { MoneyQueries } from '../../../protocol/money.ts';
import type { World } from '../../kernel/world.ts';
import { amountsIn, moneyIn } from './figures.ts';
import { costIfDown } from './if-down.ts';
import { planIn } from './plan.ts';
import type { Sliced } from '../../../domain/slices.ts';

export const costForecast = (
  world: World,
  { vm, ms }: MoneyQueries['costForecast']['args'],
): MoneyQueries['costForecast']['answer'] =>
  Object.hasOwn(world.vms, vm)
    ? {
        total: costIfDown(world, [vm], { from: world.now, to: world.now + ms }),
        currency: moneyIn(world).currency,
      }
    : null;

export function* costPlan(world: World): Sliced<MoneyQueries['costPlan']['answer']> {
  return {
    plan: yield* planIn(world),
    amounts: Array.from(amountsIn(world))
      .filter(([vm]) => Object.hasOwn(world.vms, vm))
      .map(([vm, perHour]) => ({ vm, name: world.vms[vm].name, perHour })),
  };
}
