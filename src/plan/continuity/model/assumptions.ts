/** Finds the assumptions on which the results depend most. */
import { cellsOfPlay, columnsIn } from './judge.ts';
import type { Assumption, Continuity } from './table.ts';
import { isSameStrike } from '../../../simulation/domain/runbook/strike.ts';

const SHOWN = 5;

/** An assumption counts by the length of its steps, once for each cell that waits for them. */
export const decidingAssumptions = (table: Continuity): Assumption[] => {
  const weights = new Map<string, { assumption: Assumption; waitedMs: number; lengthMs: number }>();
  for (const { plays, cells } of columnsIn(table))
    for (const play of plays) {
      const own = cellsOfPlay(table.services, play).filter((_, i) =>
        isSameStrike(cells[i].strike, play.strike),
      );
      for (const { assumption, fromMs, toMs } of own.length > 0 ? play.steps : []) {
        if (!assumption) continue;
        const sums = weights.get(assumption.label) ?? { assumption, waitedMs: 0, lengthMs: 0 };
        sums.waitedMs += (toMs - fromMs) * own.filter(({ downtimeMs }) => (downtimeMs ?? 0) >= toMs).length;
        sums.lengthMs += toMs - fromMs;
        weights.set(assumption.label, sums);
      }
    }
  return [...weights.values()]
    .sort((a, b) => b.waitedMs - a.waitedMs || b.lengthMs - a.lengthMs)
    .slice(0, SHOWN)
    .map(({ assumption }) => assumption);
};
