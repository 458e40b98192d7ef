/** Groups the times in which services were slow by the array or host that slowed them down, for the report. */
import type { OutageRow } from '../../domain/outages/outage-chart.ts';
import type { Sliced } from '../../../lib/slices.ts';
import { intervalsLengthOf } from '../business/services/outages.ts';
import { expectedIntervals } from '../business/services/states.ts';
import { countedAmong } from '../business/services/users.ts';
import type { World } from '../kernel/world.ts';

/** Returns the rows, the longest first. */
export function* slownessRows(world: World): Sliced<OutageRow[]> {
  const { stretches } = yield* expectedIntervals(world, 0, world.now + 1);
  const slow = countedAmong(world, stretches).flatMap((it) =>
    it.cause.kind === 'slow' ? { ...it, reason: it.cause.pastReason } : [],
  );
  return Array.from(
    Map.groupBy(slow, ({ reason }) => reason),
    ([reason, own]): OutageRow => {
      const byService = Map.groupBy(own, ({ service }) => service);
      const to = own.reduce((last, it) => Math.max(last, it.to), 0);
      return {
        cause: `Work was slow because ${reason}`,
        planned: false,
        names: [...byService.keys()],
        outages: byService.size,
        from: own.reduce((first, { from }) => Math.min(first, from), Infinity),
        to: to > world.now ? null : to,
        longestMs: Math.max(...Array.from(byService.values(), (its) => intervalsLengthOf(world, its))),
        isSlow: true,
      };
    },
  ).sort((a, b) => b.longestMs - a.longestMs);
}
