/** Prices the fixes of the Risks page: the bill of the fixed datacenter, less that of the unchanged one. */
import { notPricedIn } from '../../../../simulation/domain/business-figures/not-priced.ts';
import type { Prices, PriceRequest } from '../../../risks/model/prices.ts';
import { appliedWorld } from '../../../risks/worker/applied/answer.ts';
import { importedIn } from '../../../risks/worker/imported.ts';
import { openForAnalysis } from '../../../risks/worker/open.ts';
import { planSetupOf } from '../../../risks/worker/setup.ts';
import { Variants } from '../../../risks/worker/variants.ts';
import { baselineOf } from '../baseline.ts';
import { billsOf } from '../bill/bills.ts';
import { type BuiltDesign, designOnPlatforms } from '../candidates.ts';
import { repaired } from '../open.ts';

export const pricesOf = ({ job, trials, alreadyOwned }: PriceRequest): Prices => {
  const opened = openForAnalysis(job.saved);
  const { history, world: savedWorld } = opened;
  if (Object.keys(savedWorld.vms).length === 0) return trials.map(() => null);
  // The setup is read first, because a repair changes the world.
  const [origins, variants] = [history.scenario, new Variants(opened, planSetupOf(opened))];
  const world = repaired(savedWorld, origins);
  const baseline = baselineOf(world, origins, importedIn(world, origins));
  const basis = alreadyOwned ? 'owned' : 'bought';
  const totalOf = (built: BuiltDesign) =>
    billsOf(designOnPlatforms(built, baseline)[0], baseline)[basis].total;
  const before = totalOf({ source: { kind: 'open' }, world, origins });
  const { currency, termYears: years } = baseline.pricing.money;
  return trials.map((fixCandidate) => {
    const result = appliedWorld(opened, fixCandidate, variants);
    if ('reason' in result) return null;
    const { scenario } = result;
    const after = totalOf({
      source: { kind: 'fixed', trial: fixCandidate },
      world: repaired(result.world, scenario),
      origins: scenario,
    });
    return { currency, years, price: after - before, caveats: notPricedIn(fixCandidate.changes) };
  });
};
