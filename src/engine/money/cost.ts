/** The cost of downtime in a datacenter. Console, stage, stories and reports all get their amounts here. */
import type { VmId } from '../../domain/ids.ts';
import { incidentsOf } from '../../domain/incidents.ts';
import { costOf, rateAt, type Cost } from '../../domain/money/cost.ts';
import type { PeriodCost } from '../../domain/money/period-cost.ts';
import type { Period } from '../../domain/report.ts';
import { DAY, SECOND, type SimMs } from '../../domain/units.ts';
import type { World } from '../kernel/world.ts';
import { moneyIn } from './figures.ts';
import { lossesIn, lossesNow, machineOutages, stakesIn, type CausedLoss } from './losses.ts';

type Only = ReadonlySet<string> | undefined;

const causedBy = (losses: CausedLoss[], only: Only) =>
  only ? losses.filter(({ by }) => by !== null && only.has(by)) : losses;

/** `only` limits it to what the outages of these machines cause. */
export const costIn = (world: World, period: Period, only?: Only): Cost =>
  costOf(causedBy(lossesIn(world, period), only), moneyIn(world), world.datacenter.startsAt);

/** What an hour costs at this instant. */
export const rateIn = (world: World, only?: Only): number =>
  rateAt(causedBy(lossesNow(world), only), moneyIn(world), world.datacenter.startsAt, world.now);

/** What a period would cost if these virtual machines were down in it. */
export const costIfDown = (world: World, down: readonly { id: VmId }[], period: Period): number => {
  const stakes = down.length === 0 ? [] : stakesIn(world)(down.map(({ id }) => id));
  const losses = stakes.map((stake, i) => ({ ...stake, ...period, name: String(i) }));
  return costOf(losses, moneyIn(world), world.datacenter.startsAt).total;
};

/** If a period ends with the return of a virtual machine: until its services are back too, or the next outage begins. */
const withAftermath = (world: World, { from, to }: Period): Period => {
  const outages = machineOutages(world);
  if (!outages.some((outage) => outage.to !== null && outage.to <= to && outage.to > to - SECOND))
    return { from, to };
  const latest = outages.reduce(
    (next, outage) => (outage.from >= to ? Math.min(next, outage.from) : next),
    Math.min(world.now, to + DAY),
  );
  const end = lossesIn(world, { from: to, to: latest })
    .filter(({ isAftermath }) => isAftermath)
    .sort((a, b) => a.from - b.from)
    .reduce((reached, loss) => (loss.from <= reached ? Math.max(reached, loss.to) : reached), to);
  return { from, to: end };
};

/** The incident that has been costing money longest, or else the last one. */
const incidentIn = (world: World): Period => {
  const { now } = world;
  const incidents = incidentsOf(machineOutages(world), now);
  const oldest = lossesNow(world).reduce((first, { since }) => Math.min(first, since), Infinity);
  const found =
    incidents.find(({ from, to }) => from <= oldest && to === now && oldest < Infinity) ?? incidents.at(0);
  const last = found ? withAftermath(world, found) : { from: 0, to: 0 };
  if (last.to === now || oldest < last.from) return last;
  // A service can also be slow, or lose its directory, while no virtual machine is down.
  const later = lossesIn(world, { from: Math.max(last.to, now - DAY), to: now }).filter(
    ({ since }) => since >= last.from,
  );
  const [other] = incidentsOf(
    later.map(({ since, to }) => ({ from: Math.max(since, last.to), to })),
    now,
  );
  return other ?? last;
};

export const periodCost = (world: World, { from, to }: { from?: SimMs; to?: SimMs }): PeriodCost => {
  const { now, outages } = world;
  const period =
    from === undefined
      ? incidentIn(world)
      : withAftermath(world, { from: Math.min(from, now), to: Math.min(to ?? now, now) });
  return {
    ...costIn(world, period),
    from: period.from,
    to: period.to,
    currency: moneyIn(world).currency,
    perHour: rateIn(world),
    isComplete: Object.keys(outages.dropped).length === 0 || period.from >= outages.past[0].to,
  };
};
