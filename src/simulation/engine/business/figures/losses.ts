/** Derives a company's losses from the states of its services and the fixed hourly amounts of its machines. */
import { isCostly, type LossInterval } from '../../../domain/business-figures/cost.ts';
import { fixedExposure, exposureOf } from '../../../domain/business-figures/exposure.ts';
import type { ReportPeriod } from '../../../domain/outages/report.ts';
import type { MemberId, Service, ServiceInterval } from '../../../domain/services/service.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { World } from '../../kernel/world.ts';
import { nameIn } from '../../checks/names.ts';
import { isCounted, openOutages, pausesIn, type AnyOutage } from '../downtime.ts';
import { byServicesAt, servicesIn } from '../services/defined.ts';
import { amountsIn, moneyIn } from './figures.ts';

/** `since` is when the cause began. */
export type CausedLoss = LossInterval & {
  by: MemberId | null;
  since: SimMs;
  recovering?: boolean;
  isSlow?: boolean;
};

/** The listed outages of virtual machines, and those in progress. */
export const machineOutages = (world: World): AnyOutage[] => [...world.outages.past, ...openOutages(world)];

export const ofServices = (
  world: World,
  intervals: readonly ServiceInterval[],
  knownServices?: readonly Service[],
): CausedLoss[] => {
  const costly = intervals.filter(({ lost }) => lost > 0);
  if (costly.length === 0) return [];
  const [services, money] = [knownServices ?? servicesIn(world), moneyIn(world)];
  const exposureAt = byServicesAt(world, services, (existing) => exposureOf(existing, money));
  return costly.map((interval) => {
    const { service, from, to, cause, recovering } = interval;
    const by = 'member' in cause ? cause.member : null;
    const how = { recovering, isSlow: cause.kind === 'slow' };
    return { ...exposureAt(from)(interval), name: service, from, to, by, since: cause.since, ...how };
  });
};

const ofMachines = (world: World, period: ReportPeriod): CausedLoss[] => {
  const amounts = amountsIn(world);
  if (amounts.size === 0) return [];
  const nameOf = nameIn(world);
  return machineOutages(world).flatMap((outage) => {
    const { vm, from: since, to: end } = outage;
    const [from, to] = [Math.max(since, period.from), Math.min(end ?? Infinity, period.to)];
    if (!amounts.has(vm) || to <= from || !isCounted(world, outage)) return [];
    return { ...fixedExposure(amounts.get(vm)!), name: nameOf(vm), from, to, by: vm, since };
  });
};

/** Connections survive the pause of a live migration, so it costs nothing. */
const withoutPauses = (world: World, intervals: readonly ServiceInterval[]): readonly ServiceInterval[] => {
  if (!intervals.some(({ cause }) => cause.kind === 'down' && cause.planned)) return intervals;
  const isPause = pausesIn(world);
  return intervals.filter(({ cause }) => cause.kind !== 'down' || !isPause(cause.member, cause.since));
};

/** Returns the losses in a period that is not in the future, from the intervals of its services. */
export const lossesIn = (
  world: World,
  period: ReportPeriod,
  intervals: readonly ServiceInterval[],
  services?: readonly Service[],
): CausedLoss[] =>
  [...ofServices(world, withoutPauses(world, intervals), services), ...ofMachines(world, period)].filter(
    isCostly,
  );
