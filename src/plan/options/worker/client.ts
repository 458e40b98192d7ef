/** Runs the tasks of Cost in the pool. */
import type { DesignTable, FailureOutcome, PlayDesigns, DesignSource } from '../model/table.ts';
import type { FindQuestions } from '../model/questions/inquiry.ts';
import type { RisksJob } from '../../risks/model/analysis.ts';
import type { PriceRequest } from '../../risks/model/prices.ts';
import type { Pool } from '../../../lib/workers/pool.ts';
import { forEachIn } from '../../../lib/workers/share-out.ts';
import { asking } from '../../../lib/workers/shared-pool.ts';
import type { factTasks } from './questions/tasks.ts';
import type { FailureRun } from './search.ts';
import type { costTasks, DesignTableUpdate } from './tasks.ts';

export const askCost = asking<typeof costTasks>('cost');
export const askFacts = asking<typeof factTasks>('facts');

const withNews = (
  known: DesignTable | null,
  { added, outcomes, ...rest }: DesignTableUpdate,
): DesignTable => ({
  ...rest,
  designs: [
    ...(known?.designs ?? []).map((it, i) => ({ ...it, outcomes: { ...it.outcomes, ...outcomes[i] } })),
    ...added,
  ],
});

/** Uses one worker, because Risks uses the other processors at the same time. */
export const playDesigns: PlayDesigns = async (job, watch) => {
  let table: DesignTable | null = null;
  const onProgress = (news: DesignTableUpdate) => {
    table = withNews(table, news);
    watch.onProgress?.(table);
  };
  await askCost('playDesigns', [job], { ...watch, onProgress });
  return table;
};

/** Returns a function that plays failures of designs in all workers of a pool. */
export const playFailuresIn = (pool: Pool) => async (runs: FailureRun[]) => {
  const outcomes: FailureOutcome[] = [];
  await forEachIn<typeof costTasks, number>(pool, 'cost', runs.keys(), async (ask, i) => {
    outcomes[i] = await ask('outcomeOf', [runs[i]]);
  });
  return outcomes;
};

/** Returns the job (a saved datacenter) of a design. */
export const jobOfDesign = (job: RisksJob, source: DesignSource) => askCost('jobOf', [job, source]);

export const requestPrices = (request: PriceRequest) => askCost('pricesOf', [request]);

export const findQuestions: FindQuestions = (job, watch) => askFacts('findQuestions', [job], watch);
