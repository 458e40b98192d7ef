/** Chooses the two designs that the averages compare: one with a cluster, and one without. */
import type { Design } from '../../../simulation/domain/business-figures/designs.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { AveragedDesign } from '../model/option.ts';
import { Biller } from '../../bill/worker/biller.ts';
import { todayOf, COLUMN_NAMES } from '../../../simulation/domain/targets/options.ts';
import { builderFor, recipesFor } from './new-designs.ts';
import { billAsNew } from '../../bill/worker/bills.ts';
import { openDesign } from '../../../simulation/engine/business/figures/open-design.ts';
import { savedAtStart } from '../../risks/worker/job.ts';

const hasCluster = ({ pools }: Design): boolean => pools.some(({ restarted }) => restarted.length > 0);

/** Returns the cluster first. The other is the cheapest new design of the kind that today's setup is not. Null if there is none. */
export const averagesPairOf = (setup: Scenario): [AveragedDesign, AveragedDesign] | null => {
  const { world, baseline } = new Biller(todayOf(setup));
  const [build, isClustered] = [builderFor(world, setup, baseline.imported), hasCluster(baseline.open)];
  const other = recipesFor(world)
    .filter(({ copy, storage }) => !copy && (storage === 'local') === isClustered)
    .flatMap((recipe) => {
      const built = build(recipe);
      return 'reason' in built ? [] : { ...built, price: billAsNew(openDesign(built.world), baseline).total };
    })
    .sort((a, b) => a.price - b.price)
    .at(0);
  if (!other) return null;
  const today = { name: COLUMN_NAMES.today, price: billAsNew(baseline.open, baseline).total };
  const its = {
    name: isClustered ? 'Without a cluster' : 'With a cluster',
    price: other.price,
    job: { saved: savedAtStart(other.origins) },
  };
  return isClustered ? [today, its] : [its, today];
};
