/** Adds up the downtime and the cost of one year, by service and by cause. */
import { costByName, costOf } from '../../../simulation/domain/business-figures/cost.ts';
import { lateMsOf, churnCost } from '../../../simulation/domain/business-figures/customer-churn.ts';
import { isUnavailable } from '../../../simulation/domain/services/intervals.ts';
import { HOUR, type SimMs } from '../../../simulation/domain/units.ts';
import type { CauseName } from '../model/forecast.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { moneyIn } from '../../../simulation/engine/business/figures/figures.ts';
import { lossesIn, machineOutages } from '../../../simulation/engine/business/figures/losses.ts';
import { intervalsIn } from '../../../simulation/engine/business/services/states.ts';
import type { DrawnFailure } from './failures.ts';
import { dataCost, lacksCopy, type LostData } from './lost-data.ts';
import { noneByCause, type YearTotals } from './totals.ts';

/** An outage is attributed to the latest failure that had begun and was not repaired over an hour before. */
const failureAt = (failures: readonly DrawnFailure[], since: SimMs): DrawnFailure | undefined =>
  failures.findLast(({ at, until }) => at <= since && since <= until + HOUR);

const causeAt = (failures: readonly DrawnFailure[], since: SimMs): CauseName =>
  failureAt(failures, since)?.name ?? 'other';

/**
 * The period from `from` until now, to be booked. `begin`: the start of the year; machines down before then were
 * stopped on purpose.
 */
export type Booking = { world: World; begin: SimMs; from: SimMs; failures: readonly DrawnFailure[] };

const serviceOf = ({ services }: YearTotals, name: string) =>
  services.get(name) ?? services.set(name, { downtimeMs: noneByCause(), cost: 0 }).get(name)!;

/** Returns the outages of virtual machines in a booking's period. `isNew`: the outage began within it. */
export const bookedOutagesIn = ({ world, begin, from }: Booking) =>
  machineOutages(world)
    .filter((outage) => outage.from >= begin && (outage.to ?? world.now) > from)
    .map(({ vm, to, from: since }) => ({
      vm,
      from: Math.max(from, since),
      to: to ?? world.now,
      isNew: since >= from,
    }));

const bookMachines = (year: YearTotals, booking: Booking): void => {
  for (const { from, to, isNew } of bookedOutagesIn(booking)) {
    year.machineDowntimeMs += to - from;
    year.machineOutages += Number(isNew);
  }
};

/** Returns what services and the company lost in a booking's period. */
export const disruptionIn = ({ world, begin, from }: Booking) => {
  const intervals = intervalsIn(world, from, world.now, { contention: false }).filter(
    ({ cause }) => cause.since >= begin,
  );
  const losses = lossesIn(world, { from, to: world.now }, intervals).filter(({ since }) => since >= begin);
  return { stretches: intervals, losses };
};

export const bookData = (year: YearTotals, base: World, lost: LostData, { name, at }: DrawnFailure): void => {
  if (lost.size === 0) return;
  const cost = dataCost(base, lost, { at, money: moneyIn(base), costOf });
  year.cost[name] += cost;
  year.lostData += cost;
  year.withoutCopy += Number(lacksCopy(lost));
};

/** Adds a booking's period to the year's totals. */
export const book = (year: YearTotals, booking: Booking): void => {
  const { world, failures } = booking;
  const { stretches, losses } = disruptionIn(booking);
  for (const { service, cause, ...stretch } of stretches.filter(isUnavailable))
    serviceOf(year, service).downtimeMs[causeAt(failures, cause.since)] += stretch.to - stretch.from;
  const numbered = losses.map((loss, i) => ({ ...loss, name: String(i) }));
  const [money, { startsAt }] = [moneyIn(world), world.datacenter];
  for (const [i, cost] of costByName(numbered, money, startsAt)) {
    const { name, since } = losses[Number(i)];
    year.cost[causeAt(failures, since)] += cost;
    serviceOf(year, name).cost += cost;
  }
  const noticed = money.leavingPercent > 0 ? losses : [];
  for (const [failure, own] of Map.groupBy(noticed, ({ since }) => failureAt(failures, since))) {
    const cost = churnCost(lateMsOf(own, money, startsAt), money);
    year.cost[failure?.name ?? 'other'] += cost;
    year.lostCustomers += cost;
  }
  bookMachines(year, booking);
};
