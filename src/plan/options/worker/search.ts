/** Recommends a design for one set of targets, playing only the failures that can still change the result. */
import { runToCompletion } from '../../../lib/slices.ts';
import {
  contendersIn,
  favoritesIn,
  recommend,
  type Recommendation,
  type Requirements,
} from '../model/recommend.ts';
import { type FailureKind, type FailureOutcome, targetRowOf } from '../model/table.ts';
import { playing } from './outcomes.ts';
import type { DesignComparison } from './table.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';

export type FailureRun = { setup: Scenario; kind: FailureKind };

export const outcomeOf = ({ setup, kind }: FailureRun): FailureOutcome =>
  runToCompletion(playing(setup, kind)).worst;

/** The kinds of failure, those that rule out most designs first. */
const ORDER: FailureKind[] = ['host', 'patching', 'storage', 'array', 'site'];

/**
 * Plays failures until the recommendation is certain. An unplayed failure counts as meeting its target, so a design can
 * only get worse. Each round therefore passes `play` the next failure of only those designs that can still change the
 * result. Without `hasAllColumns`, that is only the recommended design and the failures that have a target.
 */
export const decide = async (
  comparison: DesignComparison,
  wishes: Requirements,
  play: (all: FailureRun[]) => Promise<FailureOutcome[]> = (all) => Promise.resolve(all.map(outcomeOf)),
  hasAllColumns = true,
): Promise<Recommendation> => {
  runToCompletion(comparison.list(wishes.alreadyOwned));
  const acceptedLast = (kind: FailureKind) =>
    Number(wishes.targets?.[`${targetRowOf(kind)}Minutes`] === null);
  const order = ORDER.toSorted((a, b) => acceptedLast(a) - acceptedLast(b));
  for (;;) {
    const { table } = comparison;
    const entries = new Set(
      (hasAllColumns ? contendersIn : favoritesIn)(recommend(table, wishes)).map(({ id }) =>
        comparison.entryOf(id),
      ),
    );
    if (entries.size === 0) return recommend({ ...table, isComplete: true }, wishes);
    const played = await play(
      Array.from(entries, ({ setup, outcomes }) => ({
        setup,
        kind: order.find((it) => !outcomes[it])!,
      })),
    );
    for (const [i, { outcomes }] of [...entries].entries()) outcomes[played[i].kind] = played[i];
  }
};
