/** Measures an outage in working hours without any machine, so that another price of that hour needs no new play. */

import type { VmId } from '../../domain/ids.ts';
import { isServing } from '../../domain/machines/vm-status.ts';
import { costOf, type Stake, workingCost } from '../../domain/money/cost.ts';
import { HOUR, type SimMs } from '../../domain/units.ts';
import { allAtStake, limitedFigures, moneyIn } from '../../engine/business/money/figures.ts';
import { stakesIn } from '../../engine/business/money/if-down.ts';
import type { World } from '../../engine/kernel/world.ts';
import { sumOf } from '../../format/numbers.ts';

/** A Tuesday, when work begins. */
const BEGINS_AT = '2008-11-04T08:30:00';
const WORKING_DAY_MS = 9 * HOUR;

type Down = { vm: VmId; ms: SimMs };

export const hoursLostIn = (given: World) => {
  const world = { ...given, money: limitedFigures(given) ?? given.money };
  const own = moneyIn(world);
  const ownHour = workingCost(allAtStake(world, own), own).total;
  // Where no service has a cost, each machine counts as an equal share of office work.
  const length = Math.max(1, Object.values(world.vms).filter(isServing).length);
  const asOfficeWork = (count: number): Stake[] => [
    { work: Math.min(1, count / length), sales: 0, perHour: 0 },
  ];
  const money = ownHour > 0 ? own : { ...own, employees: 1, hourOfWork: 1 };
  const hour = ownHour || workingCost(asOfficeWork(length), money).total;
  const stakesOf =
    ownHour > 0 ? stakesIn(world, { isOutsideUp: true }) : (vms: VmId[]) => asOfficeWork(vms.length);
  // Each hour of the first day costs the same, so that a reader can check a short outage by multiplying.
  const costBetween = (down: readonly Down[], from: SimMs, to: SimMs) => {
    const stakes = stakesOf(down.map(({ vm }) => vm));
    const evening = Math.min(to, Math.max(from, WORKING_DAY_MS));
    const later = stakes.map((stake, i) => ({ ...stake, name: String(i), from: evening, to }));
    return (
      (workingCost(stakes, money).total * (evening - from)) / HOUR + costOf(later, money, BEGINS_AT).total
    );
  };
  // Those that are down longest, as for a repair, count apart. The others count with their mean.
  return (down: readonly Down[]): number => {
    if (down.length === 0) return 0;
    const longestMs = down.reduce((most, { ms }) => Math.max(most, ms), 0);
    const others = down.filter(({ ms }) => ms < longestMs);
    const meanMs = sumOf(others, ({ ms }) => ms) / (others.length || 1);
    return (
      (costBetween(down, 0, meanMs) +
        costBetween(
          down.filter(({ ms }) => ms === longestMs),
          meanMs,
          longestMs,
        )) /
      hour
    );
  };
};
