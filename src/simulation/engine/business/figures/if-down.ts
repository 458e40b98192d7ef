/** Calculates the losses if some virtual machines were down and all others available. */
import type { VmId } from '../../../domain/ids.ts';
import { costOf, type Exposure } from '../../../domain/business-figures/cost.ts';
import { fixedExposure, exposureOf } from '../../../domain/business-figures/exposure.ts';
import type { ReportPeriod } from '../../../domain/outages/report.ts';
import type { MemberId, Service, ServiceInterval } from '../../../domain/services/service.ts';
import { partsOf } from '../../../domain/services/parts.ts';
import { intervalsWithout } from '../../../domain/services/intervals.ts';
import { HOUR, type SimMs } from '../../../domain/units.ts';
import type { World } from '../../kernel/world.ts';
import { presentServices } from '../services/defined.ts';
import { amountsIn, moneyIn } from './figures.ts';
import { ofServices } from './losses.ts';

/** Long enough for cached names to expire, but not for the logons of users. */
const TYPICAL_OUTAGE_MS = HOUR;

/**
 * With all virtual machines down, the datacenter is assumed to provide no service at all, not even from external
 * servers.
 */
const intervalsIfDown = (
  world: World,
  services: readonly Service[],
  down: readonly VmId[],
  ms: SimMs,
  isOutsideUp = false,
): ServiceInterval[] => {
  const lost = new Set<MemberId>(down);
  const isAll = !isOutsideUp && down.length === Object.keys(world.vms).length;
  for (const { id, members } of Object.values(world.guestClusters))
    if (members.every(({ vm }) => lost.has(vm))) lost.add(id);
  return intervalsWithout(services, (member) => isAll || lost.has(member), ms);
};

/** Returns the cost of an outage of these machines in a period, including the time that services need to recover. */
export const costIfDown = (world: World, down: readonly VmId[], { from, to }: ReportPeriod): number => {
  if (down.length === 0) return 0;
  const amounts = amountsIn(world);
  const services = presentServices(world).map((service) => ({ ...service, from: 0 }));
  const intervals = intervalsIfDown(world, services, down, to - from);
  const losses = [
    ...ofServices(world, intervals, services).map((loss) => ({
      ...loss,
      from: from + loss.from,
      to: from + loss.to,
    })),
    ...down.map((vm) => ({ ...fixedExposure(amounts.get(vm) ?? 0), name: vm, from, to })),
  ];
  return costOf(losses, moneyIn(world), world.datacenter.startsAt).total;
};

/** Returns a function that gives the exposure in a typical outage of some virtual machines. */
export const exposuresIn = (
  world: World,
  { isOutsideUp = false } = {},
): ((down: readonly VmId[]) => Exposure[]) => {
  const services = presentServices(world);
  const exposureFor = exposureOf(services, moneyIn(world));
  const amounts = amountsIn(world);
  const without = (down: readonly VmId[]): Exposure[] =>
    intervalsIfDown(world, services, down, TYPICAL_OUTAGE_MS, isOutsideUp)
      .filter(({ from, to }) => from < TYPICAL_OUTAGE_MS && to >= TYPICAL_OUTAGE_MS)
      .map(exposureFor);
  // Machines of the same services have the same exposure. Caching it saves thousands of calculations in a large datacenter.
  const kinds = new Map<MemberId, string>();
  for (const [i, machines] of services.flatMap(partsOf).entries())
    for (const member of machines) kinds.set(member, `${kinds.get(member) ?? ''} ${i}`);
  const known = new Map<string | undefined, Exposure[]>();
  const alone = (vm: VmId): Exposure[] => {
    const kind = kinds.get(vm);
    if (!known.has(kind)) known.set(kind, without([vm]));
    return known.get(kind)!;
  };
  return (down) => [
    ...(down.length === 1 ? alone(down[0]) : without(down)),
    ...down.flatMap((vm) => (amounts.has(vm) ? fixedExposure(amounts.get(vm)!) : [])),
  ];
};
