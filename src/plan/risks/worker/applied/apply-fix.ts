/** Applies a fix or an answer of Risks to the open datacenter. */
import { isTried, type FixCandidate } from '../../../../simulation/domain/replay/applied-change.ts';
import type { NotApplicable } from '../../../../simulation/domain/replay/comparison.ts';
import type { History } from '../../../../simulation/what-if/history.ts';
import { appliedWorld, withEditListed } from './answer.ts';
import { replayerOf, type ChangedDatacenter } from './replay.ts';
import { revised } from '../fixes.ts';
import { openHistory } from '../open.ts';
import { type OpenedDatacenter } from '../setup.ts';
import { Variants } from '../variants.ts';
import { Biller } from '../../../bill/worker/biller.ts';

/** Scales the user's price quote with the hardware. Otherwise the fix would appear to be free. */
const appliedWithQuote = (opened: OpenedDatacenter, fixCandidate: FixCandidate) => {
  const variants = new Variants(opened);
  const result = appliedWorld(opened, fixCandidate, variants);
  return 'reason' in result
    ? result
    : { scenario: new Biller(variants.setup).withQuotes(result.scenario, result.world) };
};

/** An answer describes the real cluster, like a new import, so the user's actions are repeated after it. */
const withAnswer = (history: History, answer: FixCandidate): ChangedDatacenter | NotApplicable => {
  const answered = revised(history.scenario, answer);
  if ('reason' in answered) return answered;
  const applied = [...(history.scenario.applied ?? []), answer];
  const result = replayerOf(history)({ scenario: { ...answered, applied }, leftOut: [] });
  return 'reason' in result ? result : { ...result.made, leftOut: [] };
};

/** A fix is an edit of the setup, which opens at time zero. `state`: the datacenter at the end of the history. */
export const applyFix = (
  history: History,
  state: { version: number },
  fixCandidate: FixCandidate,
): ChangedDatacenter | NotApplicable => {
  if (!isTried(fixCandidate)) return withAnswer(history, fixCandidate);
  const opened = openHistory(history, state);
  const result = appliedWithQuote(opened, fixCandidate);
  return 'reason' in result
    ? result
    : { scenario: withEditListed(result.scenario, opened), actions: [], at: 0, leftOut: [] };
};
