/** The cost of downtime in a datacenter. Console, stage, stories and reports all get their amounts here. */
import { shownIncident } from '../../../domain/outages/incidents.ts';
import { costOf, rateAt, type Cost } from '../../../domain/money/cost.ts';
import type { PeriodCost } from '../../../domain/money/period-cost.ts';
import type { Period } from '../../../domain/outages/report.ts';
import { DAY, MINUTE, SECOND, type SimMs } from '../../../domain/units.ts';
import type { World } from '../../kernel/world.ts';
import { incidentsIn } from '../incidents.ts';
import { moneyIn } from './figures.ts';
import { lossesIn, lossesNow, machineOutages, type CausedLoss } from './losses.ts';

/** Services that are still slow after this time are an incident of their own. */
const LONGEST_AFTERMATH_MS = DAY;

type Only = ReadonlySet<string> | undefined;

const causedBy = (losses: CausedLoss[], only: Only) =>
  only ? losses.filter(({ by }) => by !== null && only.has(by)) : losses;

/** `only` limits it to what the outages of these machines cause. */
export const costIn = (world: World, period: Period, only?: Only): Cost =>
  costOf(causedBy(lossesIn(world, period), only), moneyIn(world), world.datacenter.startsAt);

/** What an hour costs at this instant. */
export const rateIn = (world: World, only?: Only): number =>
  rateAt(causedBy(lossesNow(world), only), moneyIn(world), world.datacenter.startsAt, world.now);

type Counted = Period & { losses: CausedLoss[]; recoveryMs?: SimMs };

const cutTo = (losses: readonly CausedLoss[], { from, to }: Period): Counted => ({
  from,
  to,
  losses: losses.map((loss) => ({ ...loss, from: Math.max(loss.from, from), to: Math.min(loss.to, to) })),
});

/** If a period ends with the return of a virtual machine, it lasts until services are back too, or the next outage begins. */
const withAftermath = (world: World, { from, to }: Period): Counted => {
  const outages = machineOutages(world);
  const isReturn = outages.some((outage) => outage.to !== null && outage.to <= to && outage.to > to - SECOND);
  const latest = outages.reduce(
    (next, outage) => (outage.from >= to ? Math.min(next, outage.from) : next),
    isReturn ? Math.min(world.now, to + LONGEST_AFTERMATH_MS) : to,
  );
  const losses = lossesIn(world, { from, to: latest });
  const end = losses
    .filter(({ isAftermath }) => isAftermath)
    .sort((a, b) => a.from - b.from)
    .reduce((reached, loss) => (loss.from <= reached ? Math.max(reached, loss.to) : reached), to);
  return { ...cutTo(losses, { from, to: end }), recoveryMs: end - to };
};

/** Returns the losses up to now that no virtual machine causes, as when a service is slow or has lost its directory. */
const otherTrouble = (world: World, from: SimMs): Counted | undefined => {
  const later = lossesIn(world, { from, to: world.now }).filter(({ isAftermath }) => isAftermath);
  let last: Period | undefined;
  for (const loss of later.toSorted((a, b) => a.from - b.from))
    last = last && loss.from < last.to + MINUTE ? { from: last.from, to: Math.max(last.to, loss.to) } : loss;
  return last && cutTo(later, last);
};

/** The incident that all views tell. Before the first one, other trouble takes its place. */
const incidentIn = (world: World, present: readonly CausedLoss[]): Counted => {
  const { now } = world;
  const incident = shownIncident(incidentsIn(world));
  if (incident) return withAftermath(world, { from: incident.from, to: incident.to ?? now });
  const oldest = present.reduce((first, { since }) => Math.min(first, since), now);
  return (
    otherTrouble(world, Math.max(0, Math.min(oldest, now - LONGEST_AFTERMATH_MS))) ??
    cutTo([], { from: 0, to: 0 })
  );
};

export const periodCost = (world: World, asked: { from?: SimMs; to?: SimMs }): PeriodCost => {
  const { now, outages, datacenter } = world;
  const [money, present] = [moneyIn(world), lossesNow(world)];
  const {
    from,
    to,
    losses,
    recoveryMs = 0,
  } = asked.from === undefined
    ? incidentIn(world, present)
    : withAftermath(world, { from: Math.min(asked.from, now), to: Math.min(asked.to ?? now, now) });
  const perHour = rateAt(present, money, datacenter.startsAt, now);
  return {
    ...costOf(losses, money, datacenter.startsAt),
    from,
    to,
    recoveryMs,
    currency: money.currency,
    perHour,
    isGrowing: to === now && perHour > 0,
    isComplete: Object.keys(outages.dropped).length === 0 || from >= outages.past[0].to,
  };
};
