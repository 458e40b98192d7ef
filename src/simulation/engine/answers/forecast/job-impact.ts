/** Records the downtime of a rolling update or upgrade during its plays, and prices it. */
import type { JobImpact } from '../../../domain/hosts/job-figures.ts';
import type { ClusterId, SimEventId, VmId } from '../../../domain/ids.ts';
import { MINUTE, type SimMs } from '../../../domain/units.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { openOutages } from '../../business/downtime.ts';
import { servicesIn } from '../../business/services/defined.ts';
import { expectedIntervals } from '../../business/services/states.ts';
import { chainOf, eventOf } from '../../kernel/history.ts';
import type { World } from '../../kernel/world.ts';
import { MAX_WORK, playTypical } from './play.ts';
import { movePriceOf } from './price.ts';

/** A virtual machine that is still down this long after the job counts as staying down. */
const AFTERMATH = { ms: 30 * MINUTE, work: MAX_WORK };

/** `isPause`: the outage is the short pause of a live migration. */
export type NotedOutage = JobImpact['outages'][number] & { isPause: boolean };

function* priced(world: World, after: World, cluster: ClusterId): Sliced<Partial<JobImpact>> {
  const price = yield* movePriceOf(world, after, [cluster]);
  if (!price) return {};
  const { knownFrom } = yield* expectedIntervals(after, world.now, after.now, {
    services: servicesIn(after),
  });
  return { price, ...(knownFrom > world.now && { isPriceMinimum: true }) };
}

/**
 * Creates a log for plays that begin in `world`. Outages are noted as they end, because the datacenter retains only a
 * limited number. Call `watch` after each instant, and `end` with the copy in which the last job has ended.
 */
export const impactLog = (world: World, cluster: ClusterId) => {
  const { now: start, nextFact } = world;
  const running = world.clusters[cluster]?.updateRun?.because;
  const noted = new Map<string, NotedOutage>();
  let endedAt = Infinity;
  const isCaused = ({ history }: World, because: SimEventId): boolean =>
    chainOf(history, because).some(({ id }, i) => id === running || (i === 0 && id >= nextFact));
  const note = (copy: World, it: { vm: VmId; from: SimMs; to: SimMs | null; because: SimEventId }): void => {
    if (it.from > endedAt) return;
    const from = Math.max(it.from, start);
    noted.set(`${it.vm} ${it.from}`, {
      vm: it.vm,
      from: from - start,
      ms: (it.to ?? copy.now) - from,
      ...(it.to === null && { isOpen: true }),
      isPause: eventOf(copy.history, it.because)?.kind === 'livePaused',
    });
  };
  const watch = (copy: World): void => {
    const { past } = copy.outages;
    for (let i = past.length - 1; i >= 0 && past[i].to === copy.now && copy.now > start; i -= 1)
      if (past[i].planned || isCaused(copy, past[i].because)) note(copy, past[i]);
  };
  const openIn = (copy: World) =>
    openOutages(copy).filter(({ from, because }) => from <= endedAt && isCaused(copy, because));
  /** The last machines are still starting when a job ends, so the play continues until they are back. */
  function* settle(after: World): Sliced<World> {
    endedAt = after.now;
    watch(after);
    if (openIn(after).length === 0) return after;
    const { world: copy } = (yield* playTypical(after, {
      clusters: [cluster],
      limits: AFTERMATH,
      start: () => true,
      watch,
      isOver: (it) => openIn(it).length === 0,
    }))!;
    watch(copy);
    for (const outage of openIn(copy)) note(copy, outage);
    return copy;
  }
  function* end(after: World, isPriced = false): Sliced<JobImpact & { all: NotedOutage[] }> {
    const settled = yield* settle(after);
    const all = [...noted.values()];
    const pauses = all.filter(({ isPause }) => isPause);
    return {
      all,
      outages: all.flatMap(({ isPause, ...outage }) => (isPause ? [] : outage)),
      pauses: { count: pauses.length, longestMs: pauses.reduce((max, { ms }) => Math.max(max, ms), 0) },
      ...(isPriced && (yield* priced(world, settled, cluster))),
    };
  }
  return { watch, end };
};
