/** The values of a service that a condition can test. The time until back and lost work are counted as in Risks (R-2112). */
import { runToCompletion } from '../../../lib/slices.ts';
import { runsOf, stopsUsers } from '../../domain/services/intervals.ts';
import type { ServiceInterval, ServiceState } from '../../domain/services/service.ts';
import { lostWorkByService } from '../../engine/answers/recovery/play-disaster.ts';
import { presentServices } from '../../engine/business/services/defined.ts';
import { intervalsLengthOf } from '../../engine/business/services/outages.ts';
import { expectedIntervals, problemsNow } from '../../engine/business/services/states.ts';
import { named } from '../../engine/checks/names.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Tally } from './tally.ts';
import { backAfter } from '../../domain/failures/back-after.ts';

/** Keeps a result while `keyOf` stays the same, because it covers all services, and a drill reads each in every frame. */
const cached = <T>(keyOf: (world: World) => unknown, calculate: (world: World, tally: Tally) => T) => {
  const cache = new WeakMap<Tally, { key: unknown; value: T }>();
  return (world: World, tally: Tally): T => {
    const key = keyOf(world);
    if (cache.get(tally)?.key !== key) cache.set(tally, { key, value: calculate(world, tally) });
    return cache.get(tally)!.value;
  };
};

const nextEventOf = ({ nextFact }: World): number => nextFact;

/** Lost work also changes between events, as cycles and scheduled backups replace the clean copies. */
const instantOf = ({ now, nextFact }: World): string => `${now} ${nextFact}`;

const stopsIn = cached(nextEventOf, (world, { since }) => {
  const intervals = expectedIntervals(world, since.servicesAt, Infinity, { contention: false });
  return Map.groupBy(runToCompletion(intervals).stretches.filter(stopsUsers), ({ service }) => service);
});

/** Returns the outages of a service so far, each as its intervals. One in progress ends in the future. */
export const serviceOutagesIn = (world: World, tally: Tally, name: string): ServiceInterval[][] =>
  runsOf(stopsIn(world, tally).get(name) ?? [], ({ from }) => from <= world.now);

const lossesIn = cached(instantOf, (world, { since, orders }) => {
  const restored = [...orders.values()].flatMap(({ order, refused }) => {
    if (order.do !== 'restoreCheckpoint' || refused !== null) return [];
    const vm = named(world, 'vms', order.vm);
    const point = vm?.checkpoints.find(({ name }) => name === order.checkpoint);
    return point ? [[vm!.id, { pointAt: point.at, at: order.at }] as const] : [];
  });
  return lostWorkByService(world, since.servicesAt, new Map(restored));
});

const namesIn = cached(nextEventOf, (world) => new Set(presentServices(world).map(({ name }) => name)));

/** Returns the readings of a service, or null if it does not exist. */
export const ofNamedService = (world: World, tally: Tally, name: string) => {
  if (!namesIn(world, tally).has(name)) return null;
  const outages = () => serviceOutagesIn(world, tally, name);
  const lengths = () => outages().map((run) => intervalsLengthOf(world, run));
  return {
    exists: () => true,
    state: (): ServiceState => problemsNow(world).get(name)?.state ?? 'Available',
    available: () => outages().every((run) => run.at(-1)!.to <= world.now),
    downtime: () => lengths().reduce((sum, ms) => sum + ms, 0),
    backAfter: () => {
      const stops = outages().map((run) => ({ from: run[0].from, to: Math.min(world.now, run.at(-1)!.to) }));
      return backAfter(stops, tally.since.servicesAt).ms;
    },
    longest: () => Math.max(0, ...lengths()),
    workLost: () => lossesIn(world, tally).get(name)!.lostWorkMs ?? Infinity,
  };
};
