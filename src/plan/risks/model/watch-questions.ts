/** The requests from a window to the worker that plays one failure of an analysis. */
import type { PaceLeg } from '../../../simulation/domain/film/pace.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import type { Comparison } from '../../../simulation/domain/replay/comparison.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { CaseCell, FailureCase, RisksJob } from './analysis.ts';

type Failure = { job: RisksJob; failure: FailureCase; cell: CaseCell };

export type WatchQuestions = {
  /** Runs one failure of a risk analysis. `down` counts the unavailable machines in equal intervals. */
  watch: { args: Failure; answer: { from: SimMs; until: SimMs; down: number[]; pace: PaceLeg[] } };
  /** Compares that failure (left) with the same failure after a fix (right). */
  remedy: { args: Failure & { trial: FixCandidate }; answer: Comparison };
};
