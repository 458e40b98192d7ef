import type { IdOf } from '../../domain/records.ts';
import type { Ctx } from './context.ts';

/** The minimum number of ended jobs, and of ended migrations, that are kept. */
const MIN_RETAINED = 200;
/** Records are dropped in batches, because removing from the front of an array costs the same for one as for many. */
const DROP_BATCH_SIZE = 50;

/** Appends an ended job or migration to `ended`, and removes the oldest records when there are too many. */
export const noteEnded = <K extends 'jobs' | 'migrations'>(
  ctx: Ctx,
  kind: K,
  ended: IdOf<K>[],
  id: IdOf<K>,
): void => {
  ended.push(id);
  if (ended.length < MIN_RETAINED + DROP_BATCH_SIZE) return;
  for (const old of ended.splice(0, DROP_BATCH_SIZE)) ctx.remove(kind, old);
};
