/** Compares the design of a datacenter, or of a part of it, with the usual designs for the same workloads. */
import type { HostId } from '../../../domain/ids.ts';
import { averageCost, costOf } from '../../../domain/money/cost.ts';
import type { Workload } from '../../../domain/money/designs.ts';
import { hourText } from '../../../domain/money/hour-text.ts';
import { planText, type PlanText } from '../../../domain/money/plan-text.ts';
import { planOf, type CostPlan } from '../../../domain/money/plan.ts';
import { HOUR } from '../../../domain/units.ts';
import type { Sliced } from '../../../domain/slices.ts';
import type { World } from '../../kernel/world.ts';
import { moneyIn } from './figures.ts';
import { stakesIn } from './if-down.ts';
import { openDesign } from './open-design.ts';

/** A Tuesday, from 08:30 to 17:30. */
const WORKING_DAY = { startsAt: '2008-11-04T08:30:00', from: 0, to: 9 * HOUR };

/** Returns null without virtual machines. */
export function* planIn(
  world: World,
  part?: { name: string; hosts: ReadonlySet<HostId> },
): Sliced<(CostPlan & PlanText) | null> {
  const open = openDesign(world, part);
  if (open.workloads.length === 0) return null;
  const money = moneyIn(world);
  yield;
  const stakesOfMachines = stakesIn(world);
  const stakes = (down: readonly Workload[]) => stakesOfMachines(down.map(({ id }) => id));
  const { startsAt, ...day } = WORKING_DAY;
  yield;
  const all = stakes(open.workloads);
  const lostDay = all.map((stake, i) => ({ ...stake, ...day, name: String(i) }));
  const plan = yield* planOf(
    open,
    money,
    (down) => averageCost(stakes(down), money).total,
    costOf(lostDay, money, startsAt).total,
  );
  return { ...plan, ...planText(plan), hour: hourText(all, money) };
}
