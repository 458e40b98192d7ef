/** The search skips most combinations. Here every design is played with every set of backups and settings. */
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { PlayCache } from './play-cache.ts';
import { SEARCH_ORDER, shortfallIn, SUGGESTION_GOALS } from './goals.ts';
import { runToCompletion } from '../../../lib/slices.ts';
import { Biller } from '../../bill/worker/biller.ts';
import { billOf } from '../../bill/model/bill.ts';
import { designsIn } from './testing/tables.ts';
import { protectedBy, EXTRAS } from './protection.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { checkedCounter } from '../../../testing/checked-cases.ts';
import { it, expect } from 'vitest';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { randomCompany } from '../../risks/worker/table/testing/random-company.ts';
import { optionsOf } from './testing/exports.ts';
import { missedBy } from '../model/comparison.ts';

const subsetsOf = <Kind>(kinds: readonly Kind[]): Kind[][] =>
  kinds.reduce<Kind[][]>((all, kind) => [...all, ...all.map((it) => [...it, kind])], [[]]);

const meets = (setup: Scenario, cache: PlayCache): boolean =>
  SEARCH_ORDER.every(
    (failure) =>
      shortfallIn(SUGGESTION_GOALS.all, failure, runToCompletion(cache.played(setup, failure))) === null,
  );

/** Returns the combinations that meet all targets for less than `limit`, and how many it has tried. */
const cheaperThan = (limit: number, today: Scenario) => {
  const [biller, cache] = [new Biller(today), new PlayCache()];
  const protectionOf = (setup: Scenario) =>
    billOf(biller.protectionOf(setup), biller.baseline.pricing.money.termYears).total;
  const all = designsIn(today)
    .filter(({ leavesSite, price }) => !leavesSite && price < limit)
    .flatMap((design) =>
      design.protectionSets().flatMap(({ kinds }) => {
        const { applied } = protectedBy(design.protectedBy(kinds), EXTRAS);
        return subsetsOf(applied).flatMap((extras) => {
          const setup = design.protectedBy([...kinds, ...extras]);
          const total = design.price + protectionOf(setup) - protectionOf(design.setup);
          return total < limit ? { setup, total } : [];
        });
      }),
    );
  return { tried: all.length, found: all.flatMap(({ setup, total }) => (meets(setup, cache) ? total : [])) };
};

const SEEDS = Array.from({ length: sampleSize(2, 40) }, (_, i) => i);
const countTried = checkedCounter('cheaper combinations', { tests: SEEDS.length, min: 5 });

it.each(SEEDS)(
  'given the small company of seed %i, then no combination that meets its targets is 5 % cheaper than the suggestion',
  (seed) => {
    const { targets } = [PRESETS.standard, PRESETS.critical, PRESETS.basic][seed % 3];
    const today = { ...randomCompany(`cheapest-${seed}`), targets, alreadyOwned: seed % 2 === 1 };
    const { options } = optionsOf(today, {}, true);
    const suggestion = options.find(({ key }) => key === 'all') ?? options[0];
    // Where the suggestion misses a target, nothing may meet them all, at twice its price.
    const { tried, found } = cheaperThan(
      (missedBy(suggestion).length > 0 ? 2 : 0.95) * suggestion.bill.total,
      today,
    );
    expect(found).toEqual([]);
    countTried(tried);
  },
);
