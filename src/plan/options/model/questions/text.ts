/** The words for what an answer does, for ranges of prices, and for conditions. */
import { amountText } from '../../../../simulation/domain/business-figures/amount-text.ts';
import { rowOf } from '../../../inventory-facts/model/catalog.ts';
import {
  type Answer,
  type FigureFact,
  type OpenFact,
  type OptionFact,
  valueText,
} from '../../../inventory-facts/model/fact.ts';
import type { Effect, PriceRange } from './inquiry.ts';
import type { PlanOption } from '../option.ts';
import { type OptionComparison, bestIn, missedBy } from '../comparison.ts';

const effectText = (then: PlanOption | null, comparison: OptionComparison): string => {
  const [now, { currency, renewal }] = [bestIn(comparison), comparison];
  if (!then || !now) return then ? amountText(then.bill.total, currency) : 'no option is left';
  if (renewal && then.isOnVmware !== now.isOnVmware)
    return `${then.isOnVmware ? 'staying' : 'moving'} costs less`;
  const [more, misses] = [then.bill.total - now.bill.total, missedBy(then).length - missedBy(now).length];
  if (misses !== 0)
    return misses > 0 ? 'misses a target' : `meets more, for ${amountText(then.bill.total, currency)}`;
  return more === 0
    ? 'adds nothing'
    : `${more > 0 ? 'adds' : 'saves'} ${amountText(Math.abs(more), currency)}`;
};

/** `then`: the option that is best with the answer. */
export const effectOf = (then: PlanOption | null, now: OptionComparison): Effect => ({
  recommended: then && { key: then.key, name: then.name, total: then.bill.total },
  changesDesign: then?.key !== bestIn(now)?.key,
  text: effectText(then, now),
});

export const answerLabel = (asked: OptionFact, value: string): string =>
  rowOf(asked.key)?.isYesOrNo ? ['Yes', 'No'][asked.plausible.indexOf(value)] : valueText(asked, value);

/** "30 %", "80 GB", "2". */
export const answeredFigureText = ({ unit }: FigureFact, value: Answer): string =>
  `${value}${/^(%|GB|hours)/.exec(unit)?.[0].replace(/^/, '\u00a0') ?? ''}`;

export const tippingText = (figure: FigureFact, at: number, { text }: Effect): string =>
  `At ${answeredFigureText(figure, at)}: ${text}.`;

export const priceRangeText = ({ low, high }: PriceRange, currency: string): string =>
  [...new Set([low, high])].map((it) => amountText(it, currency)).join(' to ');

export const conditionText = (assumed: OpenFact): string => {
  const { label, condition } = rowOf(assumed.key)!;
  const text = condition!.replace('{}', () =>
    'options' in assumed ? valueText(assumed) : String(assumed.value),
  );
  return assumed.label.startsWith(`${label}, `) ? `${assumed.label.slice(label.length + 2)}: ${text}` : text;
};
