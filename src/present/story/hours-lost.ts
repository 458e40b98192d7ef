/** Measures an outage in equivalent working hours of total outage, so that changing the hourly cost needs no replay. */

import type { VmId } from '../../simulation/domain/ids.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import {
  offHourShare,
  type Exposure,
  workingCost,
  workingHoursIn,
} from '../../simulation/domain/business-figures/cost.ts';
import { HOUR, type SimMs } from '../../simulation/domain/units.ts';
import { totalExposure, limitedFigures, moneyIn } from '../../simulation/engine/business/figures/figures.ts';
import { exposuresIn } from '../../simulation/engine/business/figures/if-down.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import { sumOf } from '../../lib/format/numbers.ts';
import { printedMs } from '../../simulation/domain/targets/time-text.ts';

type Down = { vm: VmId; ms: SimMs };

export const hoursLostIn = (inputWorld: World) => {
  const world = { ...inputWorld, money: limitedFigures(inputWorld) ?? inputWorld.money };
  const own = moneyIn(world);
  const ownHour = workingCost(totalExposure(world, own), own).total;
  // If no service has a cost, each machine counts as an equal share of office work.
  const length = Math.max(1, Object.values(world.vms).filter(isServing).length);
  const asOfficeWork = (count: number): Exposure[] => [
    { work: Math.min(1, count / length), sales: 0, perHour: 0 },
  ];
  const money = ownHour > 0 ? own : { ...own, employees: 1, hourOfWork: 1 };
  const hour = ownHour || workingCost(asOfficeWork(length), money).total;
  const exposureOf =
    ownHour > 0 ? exposuresIn(world, { isOutsideUp: true }) : (vms: VmId[]) => asOfficeWork(vms.length);
  // Returns the cost of machines being down between two times. It distinguishes only working hours and other hours, so
  // that a reader can check an amount by multiplying.
  const costBetween = (down: readonly Down[], from: SimMs, to: SimMs) => {
    const exposures = exposureOf(down.map(({ vm }) => vm));
    const working = workingHoursIn(to, money) - workingHoursIn(from, money);
    const others = (to - from) / HOUR - working;
    return workingCost(exposures, money).total * (working + others * offHourShare(exposures, money));
  };
  // Machines down for at least half of the longest downtime count with all of it, rounded as printed. The others count
  // with their mean downtime.
  return (down: readonly Down[]): number => {
    if (down.length === 0) return 0;
    const longestMs = printedMs(down.reduce((max, { ms }) => Math.max(max, ms), 0));
    const others = down.filter(({ ms }) => 2 * ms < longestMs);
    const meanMs = sumOf(others, ({ ms }) => ms) / (others.length || 1);
    return (
      (costBetween(down, 0, meanMs) +
        costBetween(
          down.filter(({ ms }) => 2 * ms >= longestMs),
          meanMs,
          longestMs,
        )) /
      hour
    );
  };
};
