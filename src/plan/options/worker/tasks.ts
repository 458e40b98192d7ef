/** What Cost calculates in a worker. */

import type { DesignCandidate, DesignTable } from '../model/table.ts';
import type { RisksJob } from '../../risks/model/analysis.ts';
import { reimported } from '../../risks/worker/applied/reimported.ts';
import { applyFix } from './applied/answer.ts';
import { pricesOf } from './fix-prices/answer.ts';
import { outcomeOf } from './search.ts';
import { DesignComparison } from './table.ts';
import { jobOf, setupOfDesign } from './open.ts';

/** The changes to the table since the last message. The designs' datacenters are too large to resend. */
export type DesignTableUpdate = Omit<DesignTable, 'designs'> & {
  added: DesignCandidate[];
  outcomes: DesignCandidate['outcomes'][];
};

const newsOf = ({ designs, ...rest }: DesignTable, known: readonly DesignCandidate[]): DesignTableUpdate => ({
  ...rest,
  added: designs.slice(known.length),
  outcomes: known.map(({ outcomes }, i) =>
    Object.fromEntries(Object.entries(designs[i].outcomes).filter(([kind]) => !(kind in outcomes))),
  ),
});

/** Yields the prices, then each cell as it is played. Yields nothing for a datacenter without machines. */
function* playDesigns(job: RisksJob): Generator<DesignTableUpdate, void> {
  const comparison = DesignComparison.of(job);
  if (comparison === null) return;
  let sent = comparison.table;
  yield newsOf(sent, []);
  if (sent.isComplete) return;
  for (const _ of comparison.play()) {
    const { table } = comparison;
    if (table.played === sent.played) continue;
    yield newsOf(table, sent.designs);
    if (table.isComplete) return;
    sent = table;
  }
  yield newsOf(comparison.table, sent.designs);
}

export const costTasks = { playDesigns, jobOf, setupOfDesign, outcomeOf, pricesOf, applyFix, reimported };
