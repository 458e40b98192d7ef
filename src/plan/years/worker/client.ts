/** Distributes years among workers and sums them in order, so that the result does not depend on the number of workers. */
import type { YearsForecast, YearsJob } from '../model/forecast.ts';
import type { Watch } from '../../../lib/watch.ts';
import { shareOut, type Piece } from '../../../lib/workers/share-out.ts';
import { sharedPool } from '../../../lib/workers/shared-pool.ts';
import type { YearTotals } from './totals.ts';
import { Tally } from './tally.ts';
import type { YearTasks } from './tasks.ts';

const AHEAD = 4;

/**
 * Returns a function that takes years in any order and tallies them in sequence. Only years that arrive early are
 * buffered.
 */
const inOrder = (tally: Tally) => {
  const early = new Map<number, YearTotals>();
  return (number: number, year: YearTotals): void => {
    early.set(number, year);
    for (let next = early.get(tally.years); next; next = early.get(tally.years)) {
      early.delete(tally.years);
      tally.add(next);
    }
  };
};

/** See `PlayYears`. */
export const playYears = async (job: YearsJob, watch: Watch<YearsForecast> = {}, pool = sharedPool()) => {
  let sums: { tally: Tally; add: ReturnType<typeof inOrder> } | undefined;
  let assigned = 0;
  const open: Piece<YearTasks> = async (ask) => {
    const tally = new Tally(await ask('open', [job]));
    sums ??= { tally, add: inOrder(tally) };
  };
  const next = (): Piece<YearTasks> | undefined => {
    if (assigned === job.years) return undefined;
    const [number, { tally, add }] = [assigned++, sums!];
    return async (ask) => {
      const year = await ask('play', [number]);
      const before = tally.years;
      add(number, year);
      if (tally.years > before && tally.years < job.years) watch.onProgress?.(tally.outlook());
    };
  };
  const maxWorkers = Math.ceil(job.years / AHEAD);
  await shareOut(pool, { subject: 'years', open, next, ahead: AHEAD, maxWorkers }, watch);
  return sums && sums.tally.years > 0 ? sums.tally.outlook() : null;
};
