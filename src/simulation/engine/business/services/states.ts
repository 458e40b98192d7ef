/** The states of the services of a datacenter: now, and over a period. */
import type { Service, ServiceInterval } from '../../../domain/services/service.ts';
import { memoryMs, intervalsFrom, type MemberHistory } from '../../../domain/services/intervals.ts';
import { runToCompletion, type Sliced } from '../../../../lib/slices.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { servicesIn } from './defined.ts';
import { memberHistoryIn, forgottenUntil } from './evidence.ts';
import { GRID_MS, slownessIn } from './slowness.ts';
import { untilNextTurn } from '../../kernel/indexes.ts';

/**
 * Without `contention`, no service is Degraded because it is slow, and load is not calculated. A caller that has the
 * `services` of the datacenter can pass them.
 */
type Options = { contention?: boolean; services?: readonly Service[] };

/**
 * `stretches` are the intervals. Before `knownFrom`, which never precedes the period, services may have had more
 * problems than they show.
 */
export type KnownIntervals = { stretches: ServiceInterval[]; knownFrom: SimMs };

/** Returns the service intervals of a period. Outages in progress are assumed to continue into the future. */
export function* expectedIntervals(
  world: ReadWorld,
  from: SimMs,
  to: SimMs,
  { contention = true, services = servicesIn(world) }: Options = {},
): Sliced<KnownIntervals & { evidence: MemberHistory }> {
  yield;
  const evidence = memberHistoryIn(world, from - Math.max(GRID_MS, memoryMs(services)));
  yield;
  const slowness = contention ? yield* slownessIn(world, services, evidence, { from, to }) : null;
  const found = yield* intervalsFrom(services, {
    ...evidence,
    slowsOf: ({ name }) => slowness?.slows.get(name) ?? [],
  });
  return {
    stretches: [...found.values()]
      .flat()
      .filter((interval) => Math.min(to, interval.to) > Math.max(from, interval.from))
      .map((interval) => ({
        ...interval,
        from: Math.max(from, interval.from),
        to: Math.min(to, interval.to),
      })),
    knownFrom: Math.max(from, forgottenUntil(world, services), slowness?.knownFrom ?? 0),
    evidence,
  };
}

/** When services were not Available between two times, as far as the datacenter still knows. */
export function* pastIntervals(
  world: ReadWorld,
  from: SimMs,
  to: SimMs,
  options?: Options,
): Sliced<KnownIntervals> {
  const end = Math.min(to, world.now);
  return from < end
    ? yield* expectedIntervals(world, from, end, options)
    : { stretches: [], knownFrom: from };
}

export const intervalsIn = (
  world: ReadWorld,
  from: SimMs = 0,
  to: SimMs = world.now,
  options?: Options,
): ServiceInterval[] => runToCompletion(pastIntervals(world, from, to, options)).stretches;

/** Returns one interval for each service that is not Available now. */
export function* presentIntervals(world: ReadWorld, options?: Options): Sliced<ServiceInterval[]> {
  return (yield* expectedIntervals(world, world.now, world.now + 1, options)).stretches;
}

export const problemsNow = untilNextTurn(
  (world): ReadonlyMap<string, ServiceInterval> =>
    new Map(runToCompletion(presentIntervals(world)).map((interval) => [interval.service, interval])),
);
