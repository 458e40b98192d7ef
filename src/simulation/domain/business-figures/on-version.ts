/** The cost figures of a datacenter that moves to another version of Windows Server. */
import type { Scenario } from '../scenario.ts';
import type { ClusterOs } from '../versions/cluster-os.ts';
import { newestVersionOf } from '../versions/versions.ts';
import { basisOf, FIGURE_NAMES, FIGURES } from './figures.ts';
import type { OwnMoney, PriceYear } from './money.ts';

/**
 * Leaves out the figures of the old price list, and names that list if there were any. A 2008 price would keep its list
 * in use on 2025, and a quote counts as a share of its own list.
 */
export const moneyOnVersion = (
  { money, clusters, hosts }: Scenario,
  os: ClusterOs,
): { money: OwnMoney | undefined; leftInList?: PriceYear } => {
  const [from, to] = [basisOf(money ?? {}, newestVersionOf([...clusters, ...hosts])), basisOf({}, os)].map(
    ({ priceYear }) => priceYear,
  );
  const left = FIGURE_NAMES.filter(
    (name) => money?.[name] !== undefined && (name === 'quote' || FIGURES[name].list === from),
  );
  if (from === to || left.length === 0) return { money };
  const kept = { ...money };
  for (const name of left) delete kept[name];
  return { money: kept, leftInList: from };
};
