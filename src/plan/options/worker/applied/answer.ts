/** Applies a fix or an answer of Risks to the open datacenter. */
import { isTried, type FixCandidate } from '../../../../simulation/domain/replay/applied-change.ts';
import type { NotApplicable } from '../../../../simulation/domain/replay/comparison.ts';
import type { History } from '../../../../simulation/what-if/history.ts';
import { appliedWorld, withEditListed } from '../../../risks/worker/applied/answer.ts';
import { replayerOf, type ChangedDatacenter } from '../../../risks/worker/applied/replay.ts';
import { revised } from '../../../risks/worker/fixes.ts';
import { importedIn } from '../../../risks/worker/imported.ts';
import { openHistory } from '../../../risks/worker/open.ts';
import { startOf, type OpenedDatacenter } from '../../../risks/worker/setup.ts';
import { baselineOf, ownDesign, quoteWithSameDiscount } from '../baseline.ts';

/** Scales the user's price quote with the hardware. Otherwise the fix would appear to be free. */
export const appliedWithQuote = (opened: OpenedDatacenter, fixCandidate: FixCandidate) => {
  const result = appliedWorld(opened, fixCandidate);
  if ('reason' in result || !result.world.money?.quote) return result;
  const [{ scenario: file }, before] = [opened.history, opened.world];
  const baseline = baselineOf(before, file, importedIn(before, file));
  const design = ownDesign(result.world, importedIn(result.world, result.scenario));
  const money = { ...result.scenario.money, quote: quoteWithSameDiscount(design, baseline) };
  const scenario = { ...result.scenario, money };
  return { scenario, world: startOf(scenario) };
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
