/** What the outages of a datacenter take from its company: the states of services, and the fixed amounts of machines. */
import type { Loss, Stake } from '../../../domain/money/cost.ts';
import { fixedStake, stakesOf } from '../../../domain/money/stakes.ts';
import type { Period } from '../../../domain/outages/report.ts';
import type { MemberId, Service, Stretch } from '../../../domain/services/service.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { World } from '../../kernel/world.ts';
import { nameIn } from '../../checks/names.ts';
import { openOutages, type AnyOutage } from '../frozen-time.ts';
import { servicesIn } from '../services/defined.ts';
import { amountsIn, moneyIn } from './figures.ts';

/** `since`: when its cause began. `isAftermath`: its cause is not a virtual machine that is down at the time. */
export type CausedLoss = Loss & {
  by: MemberId | null;
  since: SimMs;
  isAftermath: boolean;
  recovering?: boolean;
  isSlow?: boolean;
};

/** The listed outages of virtual machines, and those in progress. */
export const machineOutages = (world: World): AnyOutage[] => [...world.outages.past, ...openOutages(world)];

export const ofServices = (
  world: World,
  stretches: readonly Stretch[],
  given?: readonly Service[],
): CausedLoss[] => {
  const costly = stretches.filter(({ lost }) => lost > 0);
  if (costly.length === 0) return [];
  const [services, money] = [given ?? servicesIn(world), moneyIn(world)];
  const turns = [...new Set(services.flatMap(({ from = 0, until = 0 }) => [from, until]))];
  const stakes = new Map<number, ReturnType<typeof stakesOf>>();
  // The largest service tells the size of the staff, so one that is added later must not count.
  const stakeOf = (stretch: Stretch) => {
    const era = turns.filter((at) => at <= stretch.from).length;
    const isThere = ({ from = 0, until = Infinity }: Service) => from <= stretch.from && stretch.from < until;
    if (!stakes.has(era)) stakes.set(era, stakesOf(services.filter(isThere), money));
    return stakes.get(era)!(stretch);
  };
  return costly.map((stretch) => {
    const { service, from, to, cause, recovering } = stretch;
    const by = 'member' in cause ? cause.member : null;
    const isAftermath =
      recovering || cause.kind !== 'down' || !!cause.role || !cause.member.startsWith('vm:');
    const how = { isAftermath, recovering, isSlow: cause.kind === 'slow' };
    return { ...stakeOf(stretch), name: service, from, to, by, since: cause.since, ...how };
  });
};

const ofMachines = (world: World, period: Period): CausedLoss[] => {
  const amounts = amountsIn(world);
  if (amounts.size === 0) return [];
  const nameOf = nameIn(world);
  return machineOutages(world).flatMap(({ vm, from: since, to: end }) => {
    const [from, to] = [Math.max(since, period.from), Math.min(end ?? Infinity, period.to)];
    if (!amounts.has(vm) || to <= from) return [];
    return { ...fixedStake(amounts.get(vm)!), name: nameOf(vm), from, to, by: vm, since, isAftermath: false };
  });
};

const isCostly = ({ work, sales, perHour }: Stake): boolean => work + sales + perHour > 0;

/** The losses in a period that is not in the future, from the stretches of its services. */
export const lossesIn = (
  world: World,
  period: Period,
  stretches: readonly Stretch[],
  services?: readonly Service[],
): CausedLoss[] => [...ofServices(world, stretches, services), ...ofMachines(world, period)].filter(isCostly);
