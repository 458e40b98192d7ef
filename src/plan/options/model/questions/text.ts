/** The words for what an answer does, for ranges of prices, and for conditions. */
import type { DesignColumn, Recommendation } from '../recommend.ts';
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

const effectText = (then: DesignColumn | null, { recommended: now, columns, currency }: Recommendation) => {
  if (!then) return now ? 'no design meets the targets' : 'still no design';
  const more = then.bill.total - (now?.bill.total ?? 0);
  if (then.key === now?.key) {
    if (more === 0) return then.design.equipment === now.design.equipment ? 'adds nothing' : 'other hosts';
    return `${more > 0 ? 'adds' : 'saves'} ${amountText(Math.abs(more), currency)}`;
  }
  const turns = now && columns[0].key === 'stay' && (now.key === 'stay' || then.key === 'stay');
  if (turns) return `${then.key === 'stay' ? 'staying' : 'moving'} costs less`;
  return `“${then.name}” for ${amountText(then.bill.total, currency)}`;
};

/** `then`: the column that is recommended with the answer. */
export const effectOf = (then: DesignColumn | null, now: Recommendation): Effect => ({
  recommended: then && { key: then.key, name: then.name, total: then.bill.total },
  changesDesign: then?.key !== now.recommended?.key,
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
