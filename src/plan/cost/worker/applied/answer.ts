/**
 * Applies a fix to a datacenter, and scales the user's price quote with the hardware. Otherwise the fix would appear to
 * be free.
 */
import { isTried, type FixCandidate } from '../../../../simulation/domain/replay/applied-change.ts';
import { engineOn } from '../../../../simulation/engine/wiring/core.ts';
import { lazyEngineParts } from '../../../../simulation/engine/wiring/lazy-rules.ts';
import { wiring } from '../../../../simulation/engine/wiring/wiring.ts';
import { appliedWorld } from '../../../risks/worker/applied/answer.ts';
import { importedIn } from '../../../risks/worker/imported.ts';
import { Variants } from '../../../risks/worker/variants.ts';
import type { History } from '../../../../simulation/what-if/history.ts';
import { baselineOf, ownDesign, quoteWithSameDiscount } from '../baseline.ts';

export const appliedWithQuote: typeof appliedWorld = (history, fixCandidate) => {
  const result = appliedWorld(history, fixCandidate);
  if ('reason' in result || !result.world.money?.quote || !isTried(fixCandidate)) return result;
  const [{ made, world }, before] = [result, new Variants(history).unchanged()];
  const baseline = baselineOf(before, history.scenario, importedIn(before, history.scenario));
  const args = { quote: quoteWithSameDiscount(ownDesign(world, importedIn(world, made.scenario)), baseline) };
  if (!engineOn(world, wiring, () => lazyEngineParts).order('configureMoney', args).ok) return result;
  return {
    world,
    made: { ...made, actions: [...made.actions, { at: world.now, name: 'configureMoney', args }] },
  };
};

export const applyFix = (history: History, fixCandidate: FixCandidate) => {
  const result = appliedWithQuote(history, fixCandidate);
  return 'reason' in result ? result : { ...result.made, leftOut: [] };
};
