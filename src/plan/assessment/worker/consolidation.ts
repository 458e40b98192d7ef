/** Prices the hosts of an assessment beside the physical servers that they replace, with the one bill. */
import type { ConsolidationPrice, PriceAmounts } from '../model/price.ts';
import { amountOf, type BillLine, staffTimeIn } from '../../bill/model/bill.ts';
import { designPriceOf } from '../../../simulation/domain/business-figures/design-price.ts';
import type { Design } from '../../../simulation/domain/business-figures/designs.ts';
import { figureNamesOf, isOfPrices } from '../../../simulation/domain/business-figures/figures.ts';
import type { Money } from '../../../simulation/domain/business-figures/money.ts';
import { figureOriginOf } from '../../../simulation/domain/business-figures/origins.ts';
import { PRICE_LISTS } from '../../../simulation/domain/business-figures/price-lists.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { buildWorld } from '../../../simulation/engine/build.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { type Baseline, baselineOf } from '../../bill/worker/baseline.ts';
import { billAsNew } from '../../bill/worker/bills.ts';
import { upkeepLines } from '../../bill/worker/work-lines.ts';

/** Returns the amounts for the term. A design that is kept has only its upkeep. */
const amountsOf = (design: Design, baseline: Baseline, isBought: boolean): PriceAmounts => {
  const [once, upkeep] = [
    isBought ? billAsNew(design, baseline).lines : [],
    upkeepLines(design, baseline.pricing),
  ];
  const now = (...keys: BillLine['key'][]) => sumOf(once, (it) => (keys.includes(it.key) ? it.now : 0));
  const [support, running] = ['support', 'running'].map((key) => upkeep.find((it) => it.key === key)!);
  const [years, room] = [
    baseline.pricing.money.termYears,
    Math.round(sumOf(running.items, amountOf) - staffTimeIn([running])),
  ];
  const amounts = {
    hardware: now('hosts', 'storage', 'network'),
    licenses: now('licenses'),
    setup: now('setup'),
    support: years * support.perYear,
    administration: years * (running.perYear - room),
    room: years * room,
  };
  return { ...amounts, total: sumOf(Object.values(amounts), (it) => it) };
};

const baselineFor = (proposed: Scenario): Baseline =>
  baselineOf(buildWorld(proposed, proposed.seed), proposed, undefined);

/** `proposed`: a datacenter with one virtual machine for each server. */
export const consolidationPriceOf = (proposed: Scenario): ConsolidationPrice => {
  const baseline = baselineFor(proposed);
  const { open, pricing } = baseline;
  const { money, basis } = pricing;
  const servers: Design = { ...open, pools: [], arrays: [], outside: 0 };
  const waysWith = (changed: Partial<Money>): ConsolidationPrice['ways'] => {
    const own = { ...baseline, pricing: { basis, money: { ...money, ...changed } } };
    return {
      keep: amountsOf(servers, own, false),
      renew: amountsOf(servers, own, true),
      hosts: amountsOf(open, own, true),
    };
  };
  const [ways, { parts }] = [waysWith({}), designPriceOf(servers, PRICE_LISTS[basis.priceYear], money)];
  // An entered figure stays listed, even if it has made another license the cheaper one.
  const used = figureNamesOf(basis.priceYear).filter(
    (name) =>
      name === 'termYears' ||
      (isOfPrices(name) &&
        (proposed.money?.[name] !== undefined ||
          JSON.stringify(waysWith({ [name]: 2 * money[name] + 1 })) !== JSON.stringify(ways))),
  );
  return {
    currency: money.currency,
    years: money.termYears,
    priceYear: basis.priceYear,
    server: { watts: parts.watts / parts.computers, rackUnits: parts.rackUnits / parts.computers },
    ways,
    purchases: billAsNew(open, baseline).lines.flatMap(({ key, label, now }) =>
      now > 0 && key !== 'setup' ? label : [],
    ),
    figures: used.map((name) => ({
      name,
      value: money[name],
      origin: figureOriginOf(name, money[name], basis, 1),
    })),
  };
};
