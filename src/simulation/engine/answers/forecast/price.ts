/**
 * Prices a move or a fault: how long people wait because of it, and what that costs. It measures the incidents of the play as the
 * Overview measures the real ones, and leaves out what would happen without the move.
 */
import type { MovePrice } from '../../../domain/forecasts/move-price.ts';
import { rateAt } from '../../../domain/business-figures/cost.ts';
import { memoryMs } from '../../../domain/services/intervals.ts';
import { MINUTE, type SimMs } from '../../../domain/units.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { openOutages } from '../../business/downtime.ts';
import { affectedMs, costOfIncident, incidentsIn, type Disruption } from '../../business/incident-period.ts';
import { moneyIn } from '../../business/figures/figures.ts';
import { lossesIn } from '../../business/figures/losses.ts';
import { servicesIn } from '../../business/services/defined.ts';
import type { World } from '../../kernel/world.ts';
import { MAX_WORK, playTypical, type ForecastAction } from './play.ts';

type Clusters = ForecastAction<unknown>['clusters'];

/** Returns the longest time that people can need to reconnect. The time that a service holds out does not add to it. */
const aftermathMs = (world: World): SimMs =>
  MINUTE +
  memoryMs(
    servicesIn(world).map((it) => ({ ...it, needs: it.needs.map((need) => ({ ...need, holdsMs: 0 })) })),
  );

/** Lets a world run on without an action, and measures it from `from` to `to`. Returns null if too much happens. */
function* measured(start: World, clusters: Clusters, from: SimMs, to: SimMs) {
  const played = (yield* playTypical(start, {
    clusters,
    start: () => true,
    isOver: () => false,
    limits: { ms: to - start.now, work: MAX_WORK },
    observe: (engine, isLast) => isLast && (engine.nextAt() ?? Infinity) > to && engine.runUntil(to),
  }))!;
  if (played.world.now < to) return null;
  const { world } = played;
  const services = servicesIn(world);
  const incidents = yield* incidentsIn(world, services, { from, to: to + 1 });
  const present = incidents.at(-1)?.known.stretches.filter((it) => it.to > to) ?? [];
  const losses = lossesIn(world, { from: to, to: to + 1 }, present, services);
  return {
    incidents,
    down: openOutages(world).map(({ vm }) => vm),
    cost: sumOf(incidents, (it) => costOfIncident(world, services, it)),
    perHour: rateAt(losses, moneyIn(world), world.datacenter.startsAt, to),
  };
}

/**
 * Returns how long people wait from now on, in a play of a failover that ends in `after`. Unlike a price, it includes
 * the wait that is in progress. Returns null if some keep waiting, or if too much happens.
 */
export function* remainingWaitOf(world: World, after: World): Sliced<SimMs | null> {
  const clusters = Object.values(world.clusters).map(({ id }) => id);
  const played = yield* measured(after, clusters, world.now, after.now + aftermathMs(world));
  return played?.incidents.every(({ isOpen }) => !isOpen)
    ? sumOf(played.incidents, (it) => affectedMs(it))
    : null;
}

/** Identifies a hindrance in both plays, although it may be split differently in each. */
const keyOf = ({ interval, outage }: Disruption): string =>
  interval
    ? `${interval.service} ${interval.cause.kind} ${interval.cause.since}`
    : `${outage.vm} ${outage.from}`;

/** `after` is the end of a play of the move that began in `world`. Returns undefined if the price cannot be told. */
export function* movePriceOf(world: World, after: World, clusters: Clusters): Sliced<MovePrice | undefined> {
  const end = after.now + aftermathMs(world);
  const moved = yield* measured(after, clusters, world.now, end);
  const idle = moved && (yield* measured(world, clusters, world.now, end));
  if (!idle) return undefined;
  const anyway = new Set(idle.incidents.flatMap(({ hindrances }) => hindrances.map(keyOf)));
  const own = moved.incidents.map((it) => ({
    ...it,
    hindrances: it.hindrances.filter((one) => !anyway.has(keyOf(one))),
  }));
  const all = own.flatMap(({ hindrances }) => hindrances);
  const { currency } = moneyIn(world);
  const added = (figure: 'cost' | 'perHour') =>
    all.some(({ isPriced }) => isPriced) ? Math.max(0, moved[figure] - idle[figure]) : null;
  if (all.some(({ to }) => to > end)) return { waitMs: null, cost: added('perHour'), currency };
  // A service can hold out for hours without a machine that stays down.
  if (moved.down.some((vm) => !idle.down.includes(vm))) return undefined;
  return { waitMs: sumOf(own, (it) => affectedMs(it)), cost: added('cost'), currency };
}
