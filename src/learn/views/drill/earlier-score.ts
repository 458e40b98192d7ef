/** The score of an attempt that an earlier version judged, whose debrief today's rules have made again. */
import type { ShownDrill } from '../../../simulation/domain/exercise/exercise.ts';
import { bestScore } from '../../model/progress.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { useProgress } from '../progress-store.ts';

/** `score` is undefined if the attempt's own score was not stored. */
type EarlierScore = { score: number | undefined; note: string };

/**
 * Returns null unless the rules may have changed the score. A learner's browser stores only the best score of a drill,
 * which is known to be that of the attempt only if there was no other.
 */
export const useEarlierScore = (drill: ShownDrill | null): EarlierScore | null => {
  const { progress } = useProgress();
  if (!drill?.earlier || !drill.debrief || drill.isRetry) return null;
  const { id, identity, learner, turn, earlier, debrief } = drill;
  const best = learner === undefined ? bestScore(progress, id ?? identity) : null;
  const known = earlier.recordedScore ?? best;
  if (known === null || known === debrief.verdict.score) return null;
  const today = `Today's rules give ${formatQuantity(debrief.verdict.score, 'point')}, which this debrief explains.`;
  return best === null || turn === 0
    ? { score: known, note: `An earlier version recorded this score, by the rules of that time. ${today}` }
    : {
        score: undefined,
        note: `You finished this attempt in an earlier version. ${today} You keep your best score of ${best}.`,
      };
};
