/** How many virtual machines were unavailable at which time. */
import type { TimelineLane, DownInterval } from '../../domain/replay/timeline.ts';
import type { SimMs } from '../../domain/units.ts';
import { openOutages } from '../../engine/business/downtime.ts';
import type { World } from '../../engine/kernel/world.ts';

export type Period = { from: SimMs; to: SimMs };

/** Returns the intervals in which the number of outages is constant and not 0, in order. Ongoing ones end at `now`. */
const intervalsOf = (outages: readonly { from: SimMs; to: SimMs | null }[], now: SimMs): DownInterval[] => {
  const changes = new Map<SimMs, number>();
  for (const { from, to } of outages) {
    changes.set(from, (changes.get(from) ?? 0) + 1);
    if (to !== null) changes.set(to, (changes.get(to) ?? 0) - 1);
  }
  const instants = [...changes.keys()].sort((a, b) => a - b);
  let down = 0;
  return instants.flatMap((from, index) => {
    down += changes.get(from)!;
    return down > 0 ? { from, to: instants[index + 1] ?? now, down } : [];
  });
};

export type Outages = Pick<TimelineLane, 'failures' | 'planned' | 'outageMs' | 'stillDown' | 'listedFrom'>;

export const outageIntervalsIn = (world: World): Outages => {
  const [{ past, dropped }, { now }] = [world.outages, world];
  const all = [...past, ...openOutages(world)];
  const [failures, planned] = [false, true].map((isPlanned) =>
    intervalsOf(
      all.filter((one) => one.planned === isPlanned),
      now,
    ),
  );
  return {
    failures,
    planned,
    outageMs: failures.reduce((sum, { from, to }) => sum + to - from, 0),
    stillDown: all.filter(({ to, planned: isPlanned }) => to === null && !isPlanned).length,
    listedFrom: Object.keys(dropped).length === 0 ? 0 : (past[0]?.to ?? now),
  };
};

const SLICES = 300;

/**
 * Returns the intervals within a period. Those too close to distinguish are merged with their peak, so that none
 * disappears.
 */
export const intervalsWithin = (all: readonly DownInterval[], { from, to }: Period): DownInterval[] => {
  const few: DownInterval[] = [];
  for (const one of all) {
    if (one.to < from || one.from > to) continue;
    const last = few.at(-1);
    if (last && one.to - last.from <= (to - from) / SLICES)
      Object.assign(last, { to: one.to, down: Math.max(last.down, one.down) });
    else few.push({ ...one });
  }
  return few;
};
