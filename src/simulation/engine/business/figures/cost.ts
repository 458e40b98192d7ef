/** The cost of downtime in a datacenter. Console, stage, stories and reports all get their amounts here. */
import { costOf, rateAt, type Cost } from '../../../domain/business-figures/cost.ts';
import type { PeriodCost } from '../../../domain/business-figures/period-cost.ts';
import type { ReportPeriod } from '../../../domain/outages/report.ts';
import { DAY, MINUTE, SECOND, type SimMs } from '../../../domain/units.ts';
import { runToCompletion, type Sliced } from '../../../../lib/slices.ts';
import type { Service } from '../../../domain/services/service.ts';
import type { World } from '../../kernel/world.ts';
import { applicationOutages } from '../downtime.ts';
import { intervalsOf, lastIncidentIn, isComplete, type FoundIncident } from '../incident-period.ts';
import { servicesIn } from '../services/defined.ts';
import { pastIntervals, presentIntervals, intervalsIn } from '../services/states.ts';
import { moneyIn } from './figures.ts';
import { lossesIn, machineOutages, type CausedLoss } from './losses.ts';

/** Services that are still slow after this time count as a separate incident. */
const LONGEST_AFTERMATH_MS = DAY;

/** Most services are back within this time, and then the load of the rest of the day need not be calculated. */
const TYPICAL_AFTERMATH_MS = 10 * MINUTE;

type Only = ReadonlySet<string> | undefined;

const causedBy = (losses: CausedLoss[], only: Only) =>
  only ? losses.filter(({ by }) => by !== null && only.has(by)) : losses;

type Services = readonly Service[];

function* lossesNow(world: World, services: Services): Sliced<CausedLoss[]> {
  const intervals = yield* presentIntervals(world, { services });
  return lossesIn(world, { from: world.now, to: world.now + 1 }, intervals, services);
}

/** `only` limits the cost to what the outages of these machines cause. */
export const costIn = (world: World, period: ReportPeriod, only?: Only): Cost => {
  const losses = lossesIn(world, period, intervalsIn(world, period.from, period.to));
  return costOf(causedBy(losses, only), moneyIn(world), world.datacenter.startsAt);
};

/** Returns the current cost per hour. */
export const rateIn = (world: World, only?: Only): number => {
  const losses = runToCompletion(lossesNow(world, servicesIn(world)));
  return rateAt(causedBy(losses, only), moneyIn(world), world.datacenter.startsAt, world.now);
};

/** Before `knownFrom`, there may have been more losses. */
type Found = { losses: CausedLoss[]; knownFrom: SimMs };
type Counted = ReportPeriod & { losses: CausedLoss[]; isComplete: boolean; recoveryMs: SimMs };

function* lossesOver(world: World, services: Services, period: ReportPeriod): Sliced<Found> {
  const { stretches, knownFrom } = yield* pastIntervals(world, period.from, period.to, { services });
  yield;
  return { losses: lossesIn(world, period, stretches, services), knownFrom };
}

const cutTo = (losses: readonly CausedLoss[], { from, to }: ReportPeriod) => ({
  from,
  to,
  losses: losses.map((loss) => ({ ...loss, from: Math.max(loss.from, from), to: Math.min(loss.to, to) })),
});

/** Whether the loss is that of a guest cluster's application that stopped in the period and only needs to start again. */
const isRestarting = (
  { guestClusters, outages, now }: World,
  { by, since }: CausedLoss,
  period: ReportPeriod,
) => {
  if (!by?.startsWith('guestCluster:') || since < period.from || since >= period.to) return false;
  const end = outages.others?.find(({ of, from }) => of === by && from === since)?.to;
  const isHeld = end === undefined && Boolean(guestClusters[by]?.diskTrouble);
  return !isHeld && (end ?? now) <= period.to + TYPICAL_AFTERMATH_MS;
};

/**
 * Returns the end of the uninterrupted recovery that follows a period. A service that waits for a repair is not
 * recovering.
 */
const aftermathEnd = (world: World, losses: readonly CausedLoss[], period: ReportPeriod): SimMs =>
  losses
    .filter((loss) => loss.recovering || loss.isSlow || isRestarting(world, loss, period))
    .sort((a, b) => a.from - b.from)
    .reduce((reached, loss) => (loss.from <= reached ? Math.max(reached, loss.to) : reached), period.to);

/**
 * Extends a period that ends with the return of a machine or an application until services are back too. Once the next outage has
 * begun, only services that are still reconnecting count.
 */
function* withAftermath(world: World, services: Services, { from, to }: ReportPeriod): Sliced<Counted> {
  const outages = [...machineOutages(world), ...applicationOutages(world)];
  const isReturn = outages.some((outage) => outage.to !== null && outage.to <= to && outage.to > to - SECOND);
  const latest = isReturn ? Math.min(world.now, to + LONGEST_AFTERMATH_MS) : to;
  const next = outages.reduce((first, it) => (it.from >= to ? Math.min(first, it.from) : first), latest);
  const own = ({ losses }: Found) =>
    losses.flatMap((loss) => {
      if (loss.recovering && loss.since < to) return loss;
      return loss.from < next ? { ...loss, to: Math.min(loss.to, next) } : [];
    });
  // A large datacenter samples only the end of a long period, so the outage is queried separately from the day after it.
  const soon = Math.min(latest, to + TYPICAL_AFTERMATH_MS);
  const first = yield* lossesOver(world, services, { from, to: soon });
  const continues = soon < latest && aftermathEnd(world, own(first), { from, to }) >= soon;
  const rest = continues ? yield* lossesOver(world, services, { from: soon, to: latest }) : null;
  const losses = [...own(first), ...(rest ? own(rest) : [])];
  const end = aftermathEnd(world, losses, { from, to });
  const isKnown = first.knownFrom <= from && (rest === null || rest.knownFrom <= soon);
  return { ...cutTo(losses, { from, to: end }), isComplete: isKnown, recoveryMs: end - to };
}

function* priced(world: World, services: Services, { losses, ...period }: Counted): Sliced<PeriodCost> {
  const { now, datacenter } = world;
  const money = moneyIn(world);
  const perHour = rateAt(yield* lossesNow(world, services), money, datacenter.startsAt, now);
  return {
    ...costOf(losses, money, datacenter.startsAt),
    ...period,
    currency: money.currency,
    perHour,
    isGrowing: period.to === now && perHour > 0,
  };
}

const NO_INCIDENT: Counted = { from: 0, to: 0, losses: [], isComplete: true, recoveryMs: 0 };

/** The recovery of an incident is the time after the last return of a machine or an application in it. */
export const incidentCost = (
  world: World,
  services: Services,
  incident: FoundIncident,
): Sliced<PeriodCost> => {
  const { from, to, hindrances } = incident;
  const downs = hindrances.filter(({ interval }) => !interval?.recovering && interval?.cause.kind !== 'slow');
  const isDown = downs.some((it) => it.to > to);
  // A wait can end without a return: a physical server has no outage record, and a failed machine can be turned off.
  const backAt = [...machineOutages(world), ...applicationOutages(world), ...downs].reduce(
    (last, it) => (it.to !== null && it.to <= to ? Math.max(last, it.to) : last),
    0,
  );
  return priced(world, services, {
    from,
    to,
    losses: lossesIn(world, incident, intervalsOf(incident), services),
    isComplete: isComplete(incident),
    recoveryMs: isDown || backAt <= from ? 0 : to - backAt,
  });
};

/** Without a period, returns the cost of the incident in progress, or else of the last one. */
export function* periodCost(world: World, { from, to }: { from?: SimMs; to?: SimMs }): Sliced<PeriodCost> {
  const { now } = world;
  const services = servicesIn(world);
  if (from !== undefined) {
    const period = { from: Math.min(from, now), to: Math.min(to ?? now, now) };
    return yield* priced(world, services, yield* withAftermath(world, services, period));
  }
  const incident = yield* lastIncidentIn(world, services);
  return yield* incident ? incidentCost(world, services, incident) : priced(world, services, NO_INCIDENT);
}
